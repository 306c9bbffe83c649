package sys.storage.harness.testbed.figures;

/** A time interval on the history's clock. Both ends are inclusive. */
public record Window(long fromNanos, long toNanos) {

  public Window {
    if (toNanos < fromNanos) {
      throw new IllegalArgumentException(
          "a window ends before it starts: %d < %d".formatted(toNanos, fromNanos));
    }
  }

  public long nanos() {
    return toNanos - fromNanos;
  }

  public boolean contains(long atNanos) {
    return atNanos >= fromNanos && atNanos <= toNanos;
  }
}
