package sys.storage.raft.server.etcd.gateway;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import sys.storage.raft.server.etcd.rpc.RequestWeight;

/**
 * Parses requests according to the JSON mapping of Protocol Buffers. A field may use its proto name
 * or its JSON name. A number may be a string. Bytes may use standard or URL-safe Base64, also in
 * several lines. Unknown fields are ignored, as in etcd.
 */
final class JsonReader {

  private static final JsonFactory JSON = new JsonFactory();
  private static final int MAX_SHOWN_CHARACTERS = 64;

  /** Limits a number's digits and exponent. Expanding {@code 1e999999999} would exhaust memory. */
  private static final int MAX_DIGITS = 40;

  private final JsonParser json;
  private int depth;

  private JsonReader(JsonParser json) {
    this.json = json;
  }

  /**
   * Parses the consecutive messages in a request body.
   *
   * @param type an empty message of the expected type
   * @param most the maximum number of messages to read; the rest of the body is ignored
   * @throws StatusRuntimeException when a message is invalid; the status says why
   */
  static List<Message> read(Message type, InputStream body, int most) {
    List<Message> found = new ArrayList<>();
    try (JsonParser json = JSON.createParser(body)) {
      var reader = new JsonReader(json);
      while (found.size() < most && json.nextToken() != null) {
        found.add(reader.message(type.newBuilderForType()));
      }
    } catch (JsonEOFException _) {
      throw invalid("unexpected EOF");
    } catch (StreamConstraintsException _) {
      throw invalid("proto: the JSON is nested too deeply, or has too long a number or name");
    } catch (JsonProcessingException e) {
      throw invalid(
          "proto: syntax error %s: %s".formatted(place(e.getLocation()), e.getOriginalMessage()));
    } catch (IOException e) {
      throw new UncheckedIOException(e); // A temporary file cannot be read.
    }
    return found;
  }

  private static StatusRuntimeException invalid(String reason) {
    return Status.INVALID_ARGUMENT.withDescription(reason).asRuntimeException();
  }

  private static String place(JsonLocation location) {
    return "(line %d:%d)".formatted(location.getLineNr(), location.getColumnNr());
  }

  private String place() {
    return place(json.currentTokenLocation());
  }

  private void expect(JsonToken wanted) throws IOException {
    if (json.currentToken() != wanted) {
      throw invalid("proto: syntax error %s: unexpected token %s".formatted(place(), shown()));
    }
  }

  private String shown() throws IOException {
    String text = json.getText();
    String cut = text.substring(0, Math.min(text.length(), MAX_SHOWN_CHARACTERS));
    return json.currentToken() == JsonToken.VALUE_STRING ? '"' + cut + '"' : cut;
  }

  private Message message(Message.Builder into) throws IOException {
    expect(JsonToken.START_OBJECT);
    RequestWeight.requireDepth(depth++);
    Set<FieldDescriptor> seen = new HashSet<>();
    while (json.nextToken() == JsonToken.FIELD_NAME) {
      Optional<FieldDescriptor> field = field(into, json.currentName());
      if (field.isPresent() && !seen.add(field.get())) {
        throw invalid("proto: %s: duplicate field \"%s\"".formatted(place(), json.currentName()));
      }
      String name = json.currentName();
      JsonLocation place = json.currentTokenLocation();
      json.nextToken();
      if (field.isEmpty()) {
        json.skipChildren();
      } else if (json.currentToken() != JsonToken.VALUE_NULL) {
        requireFreeOneof(into, field.get(), name, place);
        set(into, field.get());
      }
    }
    depth--;
    return into.build();
  }

  private static void requireFreeOneof(
      Message.Builder into, FieldDescriptor field, String name, JsonLocation at) {
    OneofDescriptor oneof = field.getRealContainingOneof();
    if (oneof != null && into.hasOneof(oneof)) {
      throw invalid(
          "proto: %s: error parsing \"%s\", oneof %s is already set"
              .formatted(place(at), name, oneof.getFullName()));
    }
  }

  private static Optional<FieldDescriptor> field(Message.Builder into, String name) {
    return into.getDescriptorForType().getFields().stream()
        .filter(field -> field.getName().equals(name) || field.getJsonName().equals(name))
        .findFirst();
  }

  private void set(Message.Builder into, FieldDescriptor field) throws IOException {
    if (!field.isRepeated()) {
      if (isKnown(field)) {
        into.setField(field, value(into, field));
      }
      return;
    }
    expect(JsonToken.START_ARRAY);
    while (json.nextToken() != JsonToken.END_ARRAY) {
      if (isKnown(field)) {
        into.addRepeatedField(field, value(into, field));
      }
    }
  }

  /** Returns false for an unknown enum name, which is ignored like an unknown field. */
  private boolean isKnown(FieldDescriptor field) throws IOException {
    return field.getJavaType() != JavaType.ENUM
        || json.currentToken() != JsonToken.VALUE_STRING
        || field.getEnumType().findValueByName(json.getText()) != null;
  }

  private Object value(Message.Builder into, FieldDescriptor field) throws IOException {
    return switch (field.getJavaType()) {
      case MESSAGE -> message(into.newBuilderForField(field));
      case STRING -> text(field);
      case BYTE_STRING -> bytes(field);
      case BOOLEAN -> {
        if (!json.currentToken().isBoolean()) {
          throw wrong(field);
        }
        yield json.getBooleanValue();
      }
      case LONG ->
          RoundedRevisions.correct(field, json.getText(), number(field, Long.SIZE).longValue());
      case INT -> number(field, Integer.SIZE).intValue();
      case ENUM -> choice(field);
      case FLOAT, DOUBLE -> throw wrong(field); // No etcd message has such a field.
    };
  }

  private StatusRuntimeException wrong(FieldDescriptor field) throws IOException {
    return invalid(
        "proto: %s: invalid value for %s field %s: %s"
            .formatted(
                place(),
                field.getType().name().toLowerCase(Locale.ROOT),
                field.getName(),
                shown()));
  }

  private String text(FieldDescriptor field) throws IOException {
    if (json.currentToken() != JsonToken.VALUE_STRING) {
      throw wrong(field);
    }
    return json.getText();
  }

  private ByteString bytes(FieldDescriptor field) throws IOException {
    try {
      String text = text(field).replace("\n", "").replace("\r", "");
      boolean forUrls = text.indexOf('-') >= 0 || text.indexOf('_') >= 0;
      Base64.Decoder decoder = forUrls ? Base64.getUrlDecoder() : Base64.getDecoder();
      return ByteString.copyFrom(decoder.decode(text));
    } catch (IllegalArgumentException _) {
      throw wrong(field);
    }
  }

  private BigInteger number(FieldDescriptor field, int bits) throws IOException {
    if (json.currentToken().isNumeric() || json.currentToken() == JsonToken.VALUE_STRING) {
      try {
        var number = new BigDecimal(json.getText());
        if (number.precision() <= MAX_DIGITS && Math.abs(number.scale()) <= MAX_DIGITS) {
          BigInteger whole = number.toBigIntegerExact();
          boolean fits =
              isUnsigned(field)
                  ? whole.signum() >= 0 && whole.bitLength() <= bits
                  : whole.bitLength() < bits;
          if (fits) {
            return whole;
          }
        }
      } catch (ArithmeticException | NumberFormatException _) {
        // Reported below.
      }
    }
    throw wrong(field);
  }

  private EnumValueDescriptor choice(FieldDescriptor field) throws IOException {
    if (json.currentToken() == JsonToken.VALUE_NUMBER_INT) {
      return field.getEnumType().findValueByNumberCreatingIfUnknown(json.getIntValue());
    }
    return field.getEnumType().findValueByName(text(field));
  }

  private static boolean isUnsigned(FieldDescriptor field) {
    return switch (field.getType()) {
      case UINT32, UINT64, FIXED32, FIXED64 -> true;
      default -> false;
    };
  }
}
