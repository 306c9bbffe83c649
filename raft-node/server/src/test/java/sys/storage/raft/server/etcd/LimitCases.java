package sys.storage.raft.server.etcd;

import static sys.storage.raft.server.testing.EtcdClient.bytes;

import com.google.common.base.Strings;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.Base64;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sys.storage.raft.etcd.api.Compare;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;

/** Derives requests from the API's descriptors. Each has one field at, below or above a limit. */
final class LimitCases {

  /** Around the limits of a key, a watch request, a value and a request. */
  private static final List<Integer> SIZES =
      List.of(0, 4_079, 4_090, 4_095, 4_096, 4_097, 4_098, 13_000, 1_500_000, 1_572_865, 2_100_000);

  private static final List<Long> NUMBERS = List.of(-1L, 0L, Long.MIN_VALUE, Long.MAX_VALUE);
  private static final List<Integer> COUNTS = List.of(127, 128, 129);
  private static final List<Integer> DEPTHS = List.of(49, 50, 51, 60);

  /** Nested messages get each value down to this depth. */
  private static final int MOST_LEVELS = 2;

  /** A request, and the words that name it in a failure. */
  record Case(String name, Message request) {}

  private int serial;

  Stream<Case> of(Message empty) {
    Stream<Case> fields = variants(empty, 0);
    return empty instanceof TxnRequest
        ? Stream.concat(fields, DEPTHS.stream().flatMap(this::nested))
        : fields;
  }

  /** Returns a valid message with a key or a name that no other case has. */
  private Message.Builder usual(Message empty) {
    Message.Builder message = empty.newBuilderForType();
    for (FieldDescriptor field : empty.getDescriptorForType().getFields()) {
      if (List.of("key", "name").contains(field.getName())) {
        message.setField(field, text(field, 12));
      }
    }
    return message;
  }

  private Object text(FieldDescriptor field, int size) {
    String text = Strings.padEnd("k" + serial++ + "-", size, 'x').substring(0, size);
    return field.getJavaType() == FieldDescriptor.JavaType.STRING
        ? text
        : ByteString.copyFromUtf8(text);
  }

  /** Leaves out the time for which a usage report counts requests. */
  private Stream<Case> variants(Message empty, int level) {
    return Stream.concat(
        Stream.of(new Case("usual", usual(empty).build())),
        empty.getDescriptorForType().getFields().stream()
            .filter(field -> !field.getName().equals("sample_millis"))
            .flatMap(field -> variants(empty, field, level)));
  }

  private Stream<Case> variants(Message empty, FieldDescriptor field, int level) {
    BiFunction<Object, Object, Case> with =
        (name, value) -> {
          Message.Builder message = usual(empty);
          return new Case(
              field.getName() + " " + name,
              (field.isRepeated()
                      ? message.addRepeatedField(field, value)
                      : message.setField(field, value))
                  .build());
        };
    return switch (field.getJavaType()) {
      case BYTE_STRING, STRING ->
          SIZES.stream()
              .filter(size -> size > 0 || !namesQueue(field))
              .flatMap(size ->
                  Stream.concat(
                      Stream.of(with.apply("of " + size + " bytes", text(field, size))),
                      asStartOfRange(empty, field, size)));
      case LONG -> NUMBERS.stream().map(number -> with.apply(number, number));
      case ENUM ->
          Stream.of(with.apply(99, field.getEnumType().findValueByNumberCreatingIfUnknown(99)));
      case MESSAGE -> {
        Message inner =
            empty.newBuilderForType().newBuilderForField(field).getDefaultInstanceForType();
        Stream<Case> single =
            level < MOST_LEVELS
                ? variants(inner, level + 1).map(it -> with.apply(it.name(), it.request()))
                : Stream.empty();
        yield field.isRepeated() && level == 0
            ? Stream.concat(single, COUNTS.stream().map(count -> repeated(empty, field, count)))
            : single;
      }
      case INT, BOOLEAN, FLOAT, DOUBLE -> Stream.empty();
    };
  }

  /** A second call with the empty name would wait for the first. */
  private static boolean namesQueue(FieldDescriptor field) {
    return field.getFullName().matches(".*(Lock|Campaign)Request.name");
  }

  private Stream<Case> asStartOfRange(Message empty, FieldDescriptor field, int size) {
    return Stream.ofNullable(empty.getDescriptorForType().findFieldByName("range_end"))
        .filter(_ -> field.getName().equals("key"))
        .map(end -> {
          ByteString start = (ByteString) text(field, size);
          ByteString behind = start.substring(0, Math.min(size, 12)).concat(bytes("z"));
          return new Case(
              "start of %d bytes".formatted(size),
              usual(empty).setField(field, start).setField(end, behind).build());
        });
  }

  private Case repeated(Message empty, FieldDescriptor field, int count) {
    Message.Builder message = usual(empty);
    for (int i = 0; i < count; i++) {
      message.addRepeatedField(
          field,
          field.getName().equals("compare") ? usual(Compare.getDefaultInstance()).build() : put());
    }
    return new Case(count + " times " + field.getName(), message.build());
  }

  private RequestOp put() {
    return RequestOp.newBuilder()
        .setRequestPut((PutRequest) usual(PutRequest.getDefaultInstance()).build())
        .build();
  }

  /** A response that returns a key is nested more deeply than its request. */
  private Stream<Case> nested(int depth) {
    RequestOp put = put();
    var read =
        RequestOp.newBuilder()
            .setRequestRange(RangeRequest.newBuilder().setKey(put.getRequestPut().getKey()));
    TxnRequest wide =
        (TxnRequest)
            repeated(
                    TxnRequest.getDefaultInstance(),
                    TxnRequest.getDescriptor().findFieldByName("success"),
                    128 - depth % 50)
                .request();
    return Stream.of(
        new Case(
            depth + " deep",
            nest(TxnRequest.newBuilder().addSuccess(put).addSuccess(read).build(), depth)),
        new Case(depth + " deep and tiny", nest(TxnRequest.getDefaultInstance(), depth)),
        new Case(wide.getSuccessCount() + " nested operations", nest(wide, 2)));
  }

  private static TxnRequest nest(TxnRequest inner, int depth) {
    return depth == 1
        ? inner
        : nest(
            TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestTxn(inner)).build(),
            depth - 1);
  }

  /** Returns a message in the JSON mapping of Protocol Buffers. */
  static String json(Message message) {
    return message.getAllFields().entrySet().stream()
        .map(it -> "\"%s\":%s".formatted(it.getKey().getName(), value(it.getValue())))
        .collect(Collectors.joining(",", "{", "}"));
  }

  private static String value(Object value) {
    return switch (value) {
      case Message inner -> json(inner);
      case List<?> list ->
          list.stream().map(LimitCases::value).collect(Collectors.joining(",", "[", "]"));
      case ByteString bytes -> '"' + Base64.getEncoder().encodeToString(bytes.toByteArray()) + '"';
      case EnumValueDescriptor choice -> String.valueOf(choice.getNumber());
      default -> "\"%s\"".formatted(value);
    };
  }
}
