package sys.storage.raft.server.testing;

import java.time.Duration;

/** One direction of a network path, whose bandwidth all its connections share. Thread-safe. */
public final class SlowPath {

  private final long bitsPerSecond;
  private final Duration delay;
  private long freeAtNanos = System.nanoTime();

  public SlowPath(long bitsPerSecond, Duration delay) {
    this.bitsPerSecond = bitsPerSecond;
    this.delay = delay;
  }

  /** Returns the bytes of 10 ms, so that no connection holds up the others for longer. */
  public int packetBytes() {
    return Math.clamp(bitsPerSecond / 800, 1, 16 << 10);
  }

  /** Waits until the path has room for a packet, and returns the time at which it arrives. */
  public long transmit(int bytes) throws InterruptedException {
    long sentNanos = reserve(bytes);
    // A short queue keeps the path in use when a thread wakes up late.
    Thread.sleep(Duration.ofNanos(sentNanos - System.nanoTime()).minusMillis(50));
    return sentNanos + delay.toNanos();
  }

  private synchronized long reserve(int bytes) {
    freeAtNanos = Math.max(freeAtNanos, System.nanoTime()) + bytes * 8_000_000_000L / bitsPerSecond;
    return freeAtNanos;
  }
}
