package sys.storage.raft.server.etcd.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.Optional;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.server.etcd.rpc.ByteSource;

/**
 * Converts an encoded response to JSON in etcd's format, a few bytes at a time. Fields use their
 * names from the {@code .proto} files. 64-bit integers and bytes are written as strings. Fields
 * with their default value are omitted, as they are in the encoding.
 *
 * <p>The elements of a repeated field must be adjacent, as they are in every response of a member.
 */
final class JsonTranscoder implements ByteSource {

  /** A multiple of three, so that the Base64 pieces of a value can be concatenated. */
  private static final int PIECE_BYTES = 1536;

  private final Payload message;
  private final String suffix;
  private final Deque<OpenMessage> open = new ArrayDeque<>(4);
  private final StringBuilder text = new StringBuilder();

  /** Created at the first read, because many responses may be queued and this has a buffer. */
  private Optional<CodedInputStream> input = Optional.empty();

  private ByteBuffer unread = ByteBuffer.allocate(0);

  /** How many bytes of the current value are not converted yet. */
  private int valueBytes;

  private static final class OpenMessage {

    private final Descriptor type;

    /** The limit of the input to restore at the end of this message. */
    private final int outerLimit;

    private Optional<FieldDescriptor> lastField = Optional.empty();

    private OpenMessage(Descriptor type, int outerLimit) {
      this.type = type;
      this.outerLimit = outerLimit;
    }
  }

  private JsonTranscoder(Descriptor type, Payload message, String prefix, String suffix) {
    this.message = message;
    this.suffix = suffix;
    text.append(prefix).append('{');
    open.push(new OpenMessage(type, Integer.MAX_VALUE));
  }

  /** Converts the only response of a call, and takes over the ownership of the payload. */
  static JsonTranscoder single(Descriptor type, Payload message) {
    return new JsonTranscoder(type, message, "", "");
  }

  /** Converts one response of a stream to a line, and takes over the ownership of the payload. */
  static JsonTranscoder line(Descriptor type, Payload message) {
    return new JsonTranscoder(type, message, "{\"result\":", "}\n");
  }

  /** Like {@link #line}, without the line break. */
  static JsonTranscoder result(Descriptor type, Payload message) {
    return new JsonTranscoder(type, message, "{\"result\":", "}");
  }

  @Override
  public Payload payload() {
    return message;
  }

  @Override
  public boolean read(ByteBuffer into) throws IOException {
    while (into.hasRemaining() && (unread.hasRemaining() || !open.isEmpty())) {
      if (!unread.hasRemaining()) {
        convertPiece();
      }
      int some = Math.min(into.remaining(), unread.remaining());
      into.put(unread.slice(unread.position(), some));
      unread.position(unread.position() + some);
    }
    return !unread.hasRemaining() && open.isEmpty();
  }

  private void convertPiece() throws IOException {
    if (input.isEmpty()) {
      input = Optional.of(CodedInputStream.newInstance(message.input()));
    }
    while (text.length() < PIECE_BYTES && !open.isEmpty()) {
      if (valueBytes > 0) {
        continueValue(input.get());
      } else {
        nextField(input.get(), open.element());
      }
    }
    unread = ByteBuffer.wrap(text.toString().getBytes(UTF_8));
    text.setLength(0);
  }

  private void continueValue(CodedInputStream in) throws IOException {
    int some = Math.min(valueBytes, PIECE_BYTES);
    valueBytes -= some;
    text.append(Base64.getEncoder().encodeToString(in.readRawBytes(some)));
    text.append(valueBytes == 0 ? "\"" : "");
  }

  private void nextField(CodedInputStream in, OpenMessage current) throws IOException {
    int tag = in.readTag();
    if (tag == 0) {
      endField(current);
      in.popLimit(open.pop().outerLimit);
      text.append('}').append(open.isEmpty() ? suffix : "");
      return;
    }
    FieldDescriptor field = current.type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
    if (field == null) {
      in.skipField(tag);
      return;
    }
    if (field.isRepeated() && current.lastField.equals(Optional.of(field))) {
      text.append(',');
    } else {
      endField(current);
      text.append(current.lastField.isPresent() ? ",\"" : "\"").append(field.getName());
      text.append(field.isRepeated() ? "\":[" : "\":");
      current.lastField = Optional.of(field);
    }
    value(in, field);
  }

  private void endField(OpenMessage current) {
    text.append(current.lastField.filter(FieldDescriptor::isRepeated).isPresent() ? "]" : "");
  }

  private void value(CodedInputStream in, FieldDescriptor field) throws IOException {
    switch (field.getType()) {
      case MESSAGE -> {
        text.append('{');
        open.push(new OpenMessage(field.getMessageType(), in.pushLimit(in.readRawVarint32())));
      }
      case BYTES -> {
        valueBytes = in.readRawVarint32();
        text.append(valueBytes == 0 ? "\"\"" : "\"");
      }
      case STRING -> quoted(in.readString());
      case INT64 -> quoted(Long.toString(in.readInt64()));
      case UINT64 -> quoted(Long.toUnsignedString(in.readUInt64()));
      case INT32 -> text.append(in.readInt32());
      case UINT32 -> text.append(Integer.toUnsignedLong(in.readUInt32()));
      case BOOL -> text.append(in.readBool());
      case ENUM -> choice(field, in.readEnum());
      default -> throw new IOException("no response has a field of type " + field.getType());
    }
  }

  private void choice(FieldDescriptor field, int number) {
    EnumValueDescriptor known = field.getEnumType().findValueByNumber(number);
    if (known == null) {
      text.append(number);
    } else {
      quoted(known.getName());
    }
  }

  private void quoted(String value) {
    JsonStringEncoder.getInstance().quoteAsString(value, text.append('"'));
    text.append('"');
  }
}
