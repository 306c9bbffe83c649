package sys.storage.raft.node.log;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.UUID;
import java.util.zip.CRC32C;

/** Puts a frame together in memory that is ready to be written in one piece. */
final class FrameEncoder {

  /** Copied in bulk, because a loop over bytes would keep the JIT compilers busy after startup. */
  private static final byte[] PADDING = padding();

  private final UUID identity;

  FrameEncoder(UUID identity) {
    this.identity = identity;
  }

  private static byte[] padding() {
    var sector = new byte[TornWriteDetection.BYTES];
    Arrays.fill(sector, (byte) 0xFF);
    return sector;
  }

  /**
   * Fills the buffer from 0 and sets its limit to the frame's end.
   *
   * @param target holds at least {@link FrameHeader#frameBytes}
   */
  void encode(
      LogChange change, long lastIndexBefore, Segment segment, long sequence, ByteBuffer target) {
    target.clear().position(FrameHeader.BYTES);
    FrameBody.encode(change, lastIndexBefore, target);
    finish(segment, sequence, target);
  }

  /** The frame that ends a segment, with its limit set. */
  ByteBuffer seal(Segment segment, long sequence) {
    ByteBuffer seal = ByteBuffer.allocate(FrameHeader.SEAL_BYTES).position(FrameHeader.BYTES);
    finish(segment, sequence, seal);
    return seal;
  }

  private void finish(Segment segment, long sequence, ByteBuffer frame) {
    int bodyLength = frame.position() - FrameHeader.BYTES;
    frame
        .put(PADDING, 0, (int) TornWriteDetection.roundUp(frame.position()) - frame.position())
        .flip();
    for (int i = 0; i < FrameHeader.BYTES; i += Long.BYTES) {
      frame.putLong(i, 0); // Bits left by an earlier frame must not make the sector look dense.
    }
    int salt = whiten(frame, bodyLength, sequence);
    var crc = new CRC32C();
    crc.update(frame.slice(FrameHeader.BYTES, frame.limit() - FrameHeader.BYTES));
    new FrameHeader(
            segment.generation(), salt, sequence, segment.bytes(), bodyLength, (int) crc.getValue())
        .encode(identity, frame);
  }

  /**
   * Makes every sector dense. Returns the first salt that achieves that, or 0 if none is needed.
   */
  private static int whiten(ByteBuffer frame, int bodyLength, long sequence) {
    int salt = 0;
    while (TornWriteDetection.anySparse(frame)) {
      TornWriteDetection.whiten(frame, FrameHeader.BYTES, bodyLength, salt, sequence);
      salt++;
      TornWriteDetection.whiten(frame, FrameHeader.BYTES, bodyLength, salt, sequence);
    }
    return salt;
  }
}
