package sys.storage.raft.engine.storage.snapshot;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.function.BooleanSupplier;

/**
 * Writes a snapshot at a limited rate, until the snapshot becomes urgent. At full speed, a snapshot
 * takes a whole CPU core and delays the fsyncs of the log, and clients see both in their latency.
 */
public final class ThrottledOutput extends OutputStream {

  /**
   * The bytes written between pauses. Writing them takes about a millisecond, so other threads
   * never wait longer than that for the CPU core.
   */
  private static final int STEP_BYTES = 64 << 10;

  private final OutputStream out;
  private final TransferThrottle pace;
  private final BooleanSupplier urgent;
  private int unpacedBytes;

  /**
   * @param out is not closed with this stream
   * @param urgent whether the limit is lifted now
   */
  public ThrottledOutput(OutputStream out, TransferThrottle pace, BooleanSupplier urgent) {
    this.out = out;
    this.pace = pace;
    this.urgent = urgent;
  }

  @Override
  public void write(int value) throws IOException {
    out.write(value);
    wrote(1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    out.write(bytes, from, length);
    wrote(length);
  }

  private void wrote(int bytes) throws InterruptedIOException {
    unpacedBytes += bytes;
    if (unpacedBytes < STEP_BYTES) {
      return;
    }
    try {
      if (!urgent.getAsBoolean()) {
        pace.passed(unpacedBytes);
      }
      unpacedBytes = 0;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the member is shutting down");
    }
  }
}
