package sys.storage.raftcluster.operator;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Starts a full garbage collection whenever the heap has grown by an eighth.
 *
 * <p>The serial collector of Java 25 expands the old generation up to {@code -Xmx} before it
 * collects there. Garbage alone would therefore bring the container close to its memory limit. A
 * lower {@code -Xmx} would reduce the number of clusters that one operator can serve.
 */
final class HeapShrinker {

  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final double MOST_GROWTH = 1.125;

  private final LongSupplier heapBytes;
  private final Runnable collection;
  private long bytesAfterCollection;

  HeapShrinker(LongSupplier heapBytes, Runnable collection) {
    this.heapBytes = heapBytes;
    this.collection = collection;
    this.bytesAfterCollection = heapBytes.getAsLong();
  }

  /** Watches the heap until the process ends. */
  static void start() {
    var shrinker = new HeapShrinker(Runtime.getRuntime()::totalMemory, System::gc);
    Thread.ofVirtual().name("heap-shrinker").start(shrinker::watch);
  }

  private void watch() {
    try {
      while (true) {
        Thread.sleep(INTERVAL);
        check();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  void check() {
    long bytes = heapBytes.getAsLong();
    if (bytes > bytesAfterCollection * MOST_GROWTH) {
      collection.run();
      bytesAfterCollection = heapBytes.getAsLong();
    } else {
      // A collection that the JVM has started may also have shrunk the heap.
      bytesAfterCollection = Math.min(bytesAfterCollection, bytes);
    }
  }
}
