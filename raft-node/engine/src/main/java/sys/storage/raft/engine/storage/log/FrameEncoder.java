package sys.storage.raft.engine.storage.log;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.UUID;
import java.util.zip.CRC32C;

/** Assembles a frame in a buffer, so that it can be written with a single call. */
final class FrameEncoder {

  /**
   * The padding is copied from this array in bulk, because a loop that writes single bytes would
   * keep the JIT compilers busy after startup.
   */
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

  /** Returns a seal, the frame that ends a segment, in a buffer that is ready to be written. */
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
      frame.putLong(i, 0); // Bits left by an earlier frame must not count as set bits.
    }
    int salt = whiten(frame, bodyLength, sequence);
    var crc = new CRC32C();
    crc.update(frame.slice(FrameHeader.BYTES, frame.limit() - FrameHeader.BYTES));
    new FrameHeader(
            segment.generation(), salt, sequence, segment.bytes(), bodyLength, (int) crc.getValue())
        .encode(identity, frame);
  }

  /**
   * Whitens the body so that every sector has enough set bits (see {@link TornWriteDetection}).
   * Returns the first salt that achieves that, or 0 if the frame needs no whitening.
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
