package sys.storage.raft.engine.storage.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.UUID;

/** Reads a segment from front to back through a window of memory. */
final class SegmentScanner {

  private static final int WINDOW_BYTES = 256 << 10;

  private final Segment segment;
  private ByteBuffer window;
  private long windowStart;
  private int windowLength;

  SegmentScanner(Segment segment) {
    this.segment = segment;
    this.window = ByteBuffer.allocate((int) Math.min(WINDOW_BYTES, segment.bytes()));
  }

  /**
   * Returns a range of the segment, valid until the next call. The range must lie inside the
   * segment.
   */
  ByteBuffer at(long position, int length) throws IOException {
    if (position < windowStart || position + length > windowStart + windowLength) {
      if (length > window.capacity()) {
        window = ByteBuffer.allocate(length);
      }
      windowStart = position;
      windowLength = segment.file().read(window.clear(), position);
      if (windowLength < length) {
        throw new IOException("%s was truncated while it was being read".formatted(segment.path()));
      }
    }
    return window.slice((int) (position - windowStart), length);
  }

  /** Position of the first sector from here on that begins with a valid frame header. */
  OptionalLong findHeader(UUID identity, long from) throws IOException {
    for (long position = from; position < segment.bytes(); position += TornWriteDetection.BYTES) {
      if (FrameHeader.isValid(identity, at(position, TornWriteDetection.BYTES))) {
        return OptionalLong.of(position);
      }
    }
    return OptionalLong.empty();
  }

  /** End of the last sector from here on that is not all zero. */
  OptionalLong findEndOfData(long from) throws IOException {
    OptionalLong end = OptionalLong.empty();
    for (long position = from; position < segment.bytes(); position += TornWriteDetection.BYTES) {
      if (!TornWriteDetection.isZero(
          at(position, TornWriteDetection.BYTES), 0, TornWriteDetection.BYTES)) {
        end = OptionalLong.of(position + TornWriteDetection.BYTES);
      }
    }
    return end;
  }
}
