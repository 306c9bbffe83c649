package sys.storage.raft.server.etcd.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.resources.memory.TestAccounts;
import sys.storage.raft.etcd.api.CampaignResponse;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.LockResponse;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.server.etcd.rpc.ByteSource;

class JsonTranscoderTest {

  private final Random random = new Random(1);

  private byte[] json(Message message) throws IOException {
    var text = new ByteArrayOutputStream();
    try (ByteSource source =
        JsonTranscoder.single(
            message.getDescriptorForType(),
            TestAccounts.ordinary().hold(message.toByteArray(), 0))) {
      for (boolean last = false; !last; ) {
        ByteBuffer piece = ByteBuffer.allocate(1 + random.nextInt(3_000));
        last = source.read(piece);
        text.write(piece.array(), 0, piece.position());
      }
    }
    return text.toByteArray();
  }

  @Test
  void aResponseLooksAsInEtcd() throws IOException {
    var response =
        RangeResponse.newBuilder()
            .addKvs(KeyValue.newBuilder().setKey(ByteString.copyFromUtf8("k")).setVersion(2))
            .addKvs(KeyValue.getDefaultInstance())
            .setMore(true);
    response.getHeaderBuilder().setMemberId(-1);

    assertThat(new String(json(response.build()), UTF_8))
        .isEqualTo(
            """
            {"header":{"member_id":"18446744073709551615"},\
            "kvs":[{"key":"aw==","version":"2"},{}],"more":true}\
            """);
  }

  @Test
  void aRandomResponseOfEveryMethodIsReadBackUnchanged() throws IOException {
    List<MethodDescriptor> methods =
        Stream.of(
                RangeResponse.getDescriptor(),
                LockResponse.getDescriptor(),
                CampaignResponse.getDescriptor())
            .flatMap(type -> type.getFile().getServices().stream())
            .flatMap(service -> service.getMethods().stream())
            .toList();
    assertThat(methods).hasSizeGreaterThan(40);
    for (MethodDescriptor method : methods) {
      for (int round = 0; round < 10; round++) {
        Message response = filled(DynamicMessage.newBuilder(method.getOutputType()), 0);
        var text = new ByteArrayInputStream(json(response));
        assertThat(JsonReader.read(response.getDefaultInstanceForType(), text, 1))
            .as(method.getFullName())
            .containsExactly(response);
      }
    }
  }

  private Message filled(Message.Builder message, int depth) {
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      for (int i = depth < 6 ? random.nextInt(3) : 0; i > 0; i--) {
        if (field.isRepeated()) {
          message.addRepeatedField(field, value(message, field, depth));
        } else {
          message.setField(field, value(message, field, depth));
        }
      }
    }
    return message.build();
  }

  private Object value(Message.Builder owner, FieldDescriptor field, int depth) {
    return switch (field.getJavaType()) {
      case MESSAGE -> filled(owner.newBuilderForField(field), depth + 1);
      case BYTE_STRING -> {
        var bytes = new byte[random.nextInt(1 << random.nextInt(14))];
        random.nextBytes(bytes);
        yield ByteString.copyFrom(bytes);
      }
      case STRING -> "\"quoted\"\n\\ \u0001 é 😀";
      case LONG -> random.nextLong();
      case INT -> random.nextInt();
      case BOOLEAN -> true;
      case ENUM -> field.getEnumType().getValues().getLast();
      case FLOAT, DOUBLE -> throw new AssertionError(field + " needs a conversion to JSON");
    };
  }
}
