package sys.storage.raft.server.etcd.rpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import sys.storage.raft.engine.resources.memory.Payload;

/**
 * Estimates the heap that a request will take, before the request is parsed. The size alone is not
 * enough, because a field of two bytes can become an object.
 */
public final class RequestWeight {

  /** etcd's request limit of 1.5 MiB, plus 512 KiB for gRPC overhead. */
  public static final int MAX_REQUEST_BYTES = (1536 + 512) << 10;

  /** Every member parses a command when it executes the command, without a reservation. */
  private static final int MAX_FIELDS = 300_000;

  private static final int FIELD_BYTES = 64;

  /** A request is in memory as a message, as a command and as a log entry. */
  private static final int COPIES = 3;

  /** Protobuf's parser refuses deeper messages, in a request as in the log. */
  private static final int MAX_DEPTH = 100;

  private long fields;

  private RequestWeight() {}

  /**
   * @throws StatusRuntimeException if the request has too many fields
   */
  public static long of(long bytes, long fields) {
    if (fields > MAX_FIELDS) {
      throw Status.INVALID_ARGUMENT
          .withDescription(
              "etcdserver: request is too large: a request has %d fields at most"
                  .formatted(MAX_FIELDS))
          .asRuntimeException();
    }
    return bytes * COPIES + fields * FIELD_BYTES;
  }

  /**
   * Checks how many messages enclose a message. Only transactions can be nested, and each takes two
   * levels.
   *
   * @throws StatusRuntimeException if they are too many
   */
  public static void requireDepth(int depth) {
    if (depth > MAX_DEPTH) {
      throw Status.INVALID_ARGUMENT
          .withDescription(
              "etcdserver: request is too large: transactions are nested %d deep at most"
                  .formatted(MAX_DEPTH / 2))
          .asRuntimeException();
    }
  }

  /** Returns the weight of an encoded message. */
  static long of(Descriptor type, Payload message) throws IOException {
    var weight = new RequestWeight();
    try {
      weight.count(type, decoder(message), 0);
    } catch (InvalidProtocolBufferException _) {
      // The parser will stop at the same place, and report the error.
    }
    return of(message.size(), weight.fields);
  }

  /** Decoding an array is faster, but no memory is reserved yet for a copy of a large message. */
  private static CodedInputStream decoder(Payload message) throws IOException {
    return message.isLarge()
        ? CodedInputStream.newInstance(message.input(), Payload.TINY_BYTES)
        : CodedInputStream.newInstance(message.toByteBuffer());
  }

  private void count(Descriptor type, CodedInputStream in, int depth) throws IOException {
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      fields++;
      FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
      int wireType = WireFormat.getTagWireType(tag);
      if (wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED
          && field != null
          && field.getType() == FieldDescriptor.Type.MESSAGE) {
        requireDepth(depth + 1);
        int outer = in.pushLimit(in.readRawVarint32());
        count(field.getMessageType(), in, depth + 1);
        in.popLimit(outer);
      } else if (wireType != WireFormat.WIRETYPE_START_GROUP
          && wireType != WireFormat.WIRETYPE_END_GROUP) {
        // The fields of a group follow its tag, so this loop counts them as well.
        in.skipField(tag);
      }
    }
  }

  /** Returns the error for a request that exceeds a size limit. */
  public static Status tooLarge(long bytes, int most) {
    return Status.RESOURCE_EXHAUSTED.withDescription(
        "grpc: received message larger than max (%d vs. %d)".formatted(bytes, most));
  }
}
