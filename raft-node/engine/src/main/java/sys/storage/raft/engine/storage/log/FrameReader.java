package sys.storage.raft.engine.storage.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.zip.CRC32C;
import sys.storage.raft.disk.CorruptionException;

/**
 * Reads frames at known positions, and verifies their checksums again. Reads further ahead with
 * each access to the file, so that a replay of small frames needs few system calls. An instance
 * serves one pass in log order, over frames that existed when the pass began.
 */
final class FrameReader {
  private static final int MIN_WINDOW_BYTES = 4 << 10;
  private static final int MAX_WINDOW_BYTES = 128 << 10;

  private final UUID identity;
  private ByteBuffer window = ByteBuffer.allocate(0);
  private int windowGeneration;
  private long windowStart;

  FrameReader(UUID identity) {
    this.identity = identity;
  }

  /**
   * The body of the frame at a position, valid until the next call.
   *
   * @throws CorruptionException when the frame is damaged
   */
  ByteBuffer readBody(Segment segment, long position) throws IOException {
    ByteBuffer start = read(segment, position, FrameHeader.BYTES);
    if (start.limit() < FrameHeader.BYTES || !FrameHeader.isValid(identity, start)) {
      throw new CorruptionException(
          segment.path(), position, "a frame's header changed after it was written");
    }
    FrameHeader header = FrameHeader.decode(start);
    ByteBuffer frame = read(segment, position, (int) header.frameBytes());
    if (frame.limit() < header.frameBytes() || !isWhole(header, frame)) {
      throw new CorruptionException(
          segment.path(), position, "a frame's body changed after it was written");
    }
    return body(header, frame);
  }

  /** Returns a range of the segment, which is shorter if the file ends within it. */
  private ByteBuffer read(Segment segment, long position, int length) throws IOException {
    if (segment.generation() != windowGeneration
        || position + length > windowStart + window.limit()) {
      int bytes =
          Math.max(length, Math.clamp(2L * window.capacity(), MIN_WINDOW_BYTES, MAX_WINDOW_BYTES));
      if (bytes > window.capacity()) {
        window = ByteBuffer.allocate(bytes);
      }
      segment.file().read(window.clear().limit(bytes), position);
      window.flip();
      windowGeneration = segment.generation();
      windowStart = position;
    }
    int offset = (int) (position - windowStart);
    return window.slice(offset, Math.min(length, window.limit() - offset));
  }

  /** Whether the frame's body and padding match the checksum in its header. */
  static boolean isWhole(FrameHeader header, ByteBuffer frame) {
    var crc = new CRC32C();
    crc.update(frame.slice(FrameHeader.BYTES, (int) header.frameBytes() - FrameHeader.BYTES));
    return (int) crc.getValue() == header.restCrc();
  }

  /**
   * Returns the body of a verified frame. Undoes any whitening in place, which modifies the frame.
   */
  static ByteBuffer body(FrameHeader header, ByteBuffer frame) {
    ByteBuffer body = frame.slice(FrameHeader.BYTES, header.bodyLength());
    TornWriteDetection.whiten(body, 0, header.bodyLength(), header.salt(), header.sequence());
    return body;
  }
}
