package sys.storage.raft.node.gateway;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

/**
 * Writes messages as JSON in etcd's format. Fields use their names from the {@code .proto} files.
 * 64-bit integers and bytes are written as strings. Fields with their default value are omitted.
 */
final class JsonWriter {

  private static final JsonFactory JSON =
      JsonFactory.builder().disable(StreamWriteFeature.AUTO_CLOSE_TARGET).build();

  private JsonWriter() {}

  static void write(Message message, OutputStream out) throws IOException {
    try (JsonGenerator json = JSON.createGenerator(out)) {
      message(message, json);
    }
  }

  /** Encodes one message of a stream as a line. */
  static ByteBuf result(Message message) {
    return line("result", json -> message(message, json));
  }

  /** Encodes the error that ended a stream as the stream's last line. */
  static ByteBuf error(Status status) {
    return line("error", json -> status(status, json));
  }

  /** Encodes the error of a failed call. */
  static ByteBuf text(Status status) {
    return text(json -> status(status, json));
  }

  @FunctionalInterface
  private interface Part {
    void write(JsonGenerator json) throws IOException;
  }

  private static ByteBuf line(String name, Part part) {
    return text(
        json -> {
          json.writeStartObject();
          json.writeFieldName(name);
          part.write(json);
          json.writeEndObject();
          json.writeRaw('\n');
        });
  }

  private static ByteBuf text(Part part) {
    var out = new ByteBufOutputStream(Unpooled.buffer());
    try (JsonGenerator json = JSON.createGenerator((OutputStream) out)) {
      part.write(json);
    } catch (IOException e) {
      throw new UncheckedIOException(e); // Cannot happen: the output is in memory.
    }
    return out.buffer();
  }

  private static void status(Status status, JsonGenerator json) throws IOException {
    json.writeStartObject();
    json.writeNumberField("code", status.getCode().value());
    json.writeStringField(
        "message", status.getDescription() == null ? "" : status.getDescription());
    json.writeEndObject();
  }

  private static void message(Message message, JsonGenerator json) throws IOException {
    json.writeStartObject();
    for (Map.Entry<FieldDescriptor, Object> it : message.getAllFields().entrySet()) {
      FieldDescriptor field = it.getKey();
      json.writeFieldName(field.getName());
      if (field.isRepeated() && it.getValue() instanceof List<?> values) {
        json.writeStartArray();
        for (Object value : values) {
          value(field, value, json);
        }
        json.writeEndArray();
      } else {
        value(field, it.getValue(), json);
      }
    }
    json.writeEndObject();
  }

  private static void value(FieldDescriptor field, Object value, JsonGenerator json)
      throws IOException {
    switch (value) {
      case Message inner -> message(inner, json);
      case ByteString bytes -> json.writeBinary(bytes.newInput(), bytes.size());
      case EnumValueDescriptor choice when choice.getIndex() < 0 ->
          json.writeNumber(choice.getNumber());
      case EnumValueDescriptor choice -> json.writeString(choice.getName());
      case Long number ->
          json.writeString(
              isUnsigned(field) ? Long.toUnsignedString(number) : Long.toString(number));
      case Integer number ->
          json.writeNumber(isUnsigned(field) ? Integer.toUnsignedLong(number) : number);
      case Boolean flag -> json.writeBoolean(flag);
      default -> json.writeString(value.toString());
    }
  }

  static boolean isUnsigned(FieldDescriptor field) {
    return switch (field.getType()) {
      case UINT32, UINT64, FIXED32, FIXED64 -> true;
      default -> false;
    };
  }
}
