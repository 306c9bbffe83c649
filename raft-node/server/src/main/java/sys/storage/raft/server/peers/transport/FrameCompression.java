package sys.storage.raft.server.peers.transport;

import com.google.common.primitives.Ints;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.GZIPInputStream;
import org.eclipse.jetty.io.ByteBufferInputStream;
import sys.storage.raft.server.peers.compression.SelectiveGzipStream;

/**
 * Converts between a frame of {@link FrameWriter} and its compressed form. That form is a marker
 * (1) in the place of the version, the frame's length (4), and the frame in the gzip format.
 */
final class FrameCompression {

  private static final byte MARKER = (byte) 0x81;
  private static final int HEADER_BYTES = 1 + Integer.BYTES;

  /** For a frame up to this size, the latency matters more than the bytes. */
  private static final int SMALL_BYTES = 64 << 10;

  private FrameCompression() {}

  /** Returns the compressed form of a frame on the heap if that pays, and else the frame itself. */
  static ByteBuffer compress(ByteBuffer frame) throws IOException {
    int offset = frame.arrayOffset() + frame.position();
    int length = frame.remaining();
    if (length <= SMALL_BYTES
        || !SelectiveGzipStream.wouldCompress(frame.array(), offset, length)) {
      return frame;
    }
    var compressed = new ByteArrayOutputStream(length / 2);
    compressed.write(MARKER);
    compressed.write(Ints.toByteArray(length));
    try (var gzip = new SelectiveGzipStream(compressed)) {
      gzip.write(frame.array(), offset, length);
    }
    return compressed.size() < length ? ByteBuffer.wrap(compressed.toByteArray()) : frame;
  }

  /**
   * Reverses {@link #compress}.
   *
   * @throws MalformedFrameException if the compressed form is damaged, or if the frame would exceed
   *     {@link PeerListener#MAX_FRAME_BYTES}
   */
  static ByteBuffer decompress(ByteBuffer received) throws MalformedFrameException {
    ByteBuffer in = received.slice();
    if (in.remaining() < HEADER_BYTES || in.get() != MARKER) {
      return received;
    }
    int length = in.getInt();
    if (length < 0 || length > PeerListener.MAX_FRAME_BYTES) {
      throw new MalformedFrameException(
          "the decompressed length %d is outside 0..%d"
              .formatted(length, PeerListener.MAX_FRAME_BYTES));
    }
    try (var gzip = new GZIPInputStream(new ByteBufferInputStream(in), PeerListener.READ_BYTES)) {
      // The array grows with the data, so a false length alone takes no memory.
      byte[] frame = gzip.readNBytes(length);
      if (frame.length < length || gzip.read() >= 0) {
        throw new MalformedFrameException(
            "the decompressed frame does not have the stated %d bytes".formatted(length));
      }
      return ByteBuffer.wrap(frame);
    } catch (IOException e) {
      throw new MalformedFrameException("the frame cannot be decompressed: " + e, e);
    }
  }
}
