package sys.storage.raft.client.stream;

import java.nio.ByteBuffer;

/**
 * The payload of the reply to a {@link StreamRequest.Read}: the revision that created the key (8
 * bytes), the number of writes since then (8 bytes), and the value.
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared, and the array is not copied.
public record StreamRecord(long createRevision, long version, byte[] value) {

  private static final int HEAD_BYTES = 16;

  /** Encodes this record into a new array. */
  public byte[] encode() {
    return ByteBuffer.allocate(HEAD_BYTES + value.length)
        .putLong(createRevision)
        .putLong(version)
        .put(value)
        .array();
  }

  /**
   * Decodes a payload.
   *
   * @throws IllegalArgumentException if the payload is shorter than the 16-byte header
   */
  public static StreamRecord decode(byte[] payload) {
    if (payload.length < HEAD_BYTES) {
      throw new IllegalArgumentException(
          "a record of %d bytes is shorter than its header".formatted(payload.length));
    }
    ByteBuffer in = ByteBuffer.wrap(payload);
    long createRevision = in.getLong();
    long version = in.getLong();
    var value = new byte[in.remaining()];
    in.get(value);
    return new StreamRecord(createRevision, version, value);
  }
}
