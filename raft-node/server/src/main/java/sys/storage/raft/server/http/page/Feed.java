package sys.storage.raft.server.http.page;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Publishes an ordered sequence of items to any number of readers. Items are produced only while
 * there is a reader. Each reader reads at its own pace. A slow reader misses items, but never
 * delays the producer or other readers. Thread-safe.
 */
public abstract class Feed<T> {

  /** The number of buffered items. A reader that falls further behind resumes at the oldest one. */
  private static final int KEPT = 64;

  private final Deque<T> kept = new ArrayDeque<>();
  private long count;
  private int readers;
  private Run run = new Run();

  /** One period of production, from when the first reader opens until the last reader closes. */
  private final class Run {
    private Runnable end = () -> {};

    /** Publishes an item, or drops it if this run has already ended. */
    private void put(T item) {
      synchronized (Feed.this) {
        if (run != this || readers == 0) {
          return;
        }
        kept.addLast(item);
        count++;
        if (kept.size() > KEPT) {
          kept.removeFirst();
        }
        Feed.this.notifyAll();
      }
    }
  }

  /**
   * Starts producing items. Both this method and the action that it returns must finish quickly.
   *
   * @param taker receives each item; any thread may call it
   * @return an action that stops producing items
   */
  protected abstract Runnable begin(Consumer<T> taker);

  /** Returns the state that an item describes, without the events that led to it. */
  protected abstract T stateOf(T item);

  /** Opens a reader, which starts with the present state and sees nothing of the past. */
  public final synchronized Reader read() {
    if (readers++ == 0) {
      run = new Run();
      run.end = begin(run::put);
    }
    return new Reader(count, Optional.ofNullable(kept.peekLast()).map(this::stateOf));
  }

  /** Reads the feed until it is closed. Not thread-safe. */
  public final class Reader implements AutoCloseable {

    private long next;

    private Optional<T> first;

    private Reader(long next, Optional<T> first) {
      this.next = next;
      this.first = first;
    }

    /**
     * Returns the items that were published since the last call.
     *
     * @param millis how long to wait if there are no new items
     * @return the items in order; empty if the wait timed out
     */
    public List<T> take(long millis) throws InterruptedException {
      if (first.isPresent()) {
        List<T> present = List.of(first.get());
        first = Optional.empty();
        return present;
      }
      synchronized (Feed.this) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (next == count) {
          long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
          if (left <= 0) {
            return List.of();
          }
          Feed.this.wait(left);
        }
        long alreadySeen = Math.max(next, count - kept.size()) - (count - kept.size());
        next = count;
        return kept.stream().skip(alreadySeen).toList();
      }
    }

    @Override
    public void close() {
      synchronized (Feed.this) {
        if (--readers == 0) {
          run.end.run();
          kept.clear();
        }
      }
    }
  }
}
