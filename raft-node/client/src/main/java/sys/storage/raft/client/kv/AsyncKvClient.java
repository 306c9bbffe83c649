package sys.storage.raft.client.kv;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import sys.storage.raft.client.Consistency;

/**
 * Runs the operations of a {@link KvClient} asynchronously, so that one thread can keep thousands
 * of them in flight. Concurrent operations may execute in any order. To order two operations, wait
 * for the first before starting the second. Each future completes with the outcome of the blocking
 * call, within the deadline in the client's options. Thread-safe.
 */
public final class AsyncKvClient implements AutoCloseable {

  private final KvClient client;
  private final int limit;
  private final Semaphore places;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /**
   * Wraps a blocking client.
   *
   * @param client executes the operations, and stays open when this object is closed
   * @param limit the maximum number of operations in flight. At the limit, a call blocks until
   *     another operation has finished
   */
  public AsyncKvClient(KvClient client, int limit) {
    if (limit < 1) {
      throw new IllegalArgumentException("limit %d must be at least 1".formatted(limit));
    }
    this.client = client;
    this.limit = limit;
    this.places = new Semaphore(limit);
  }

  /** See {@link KvClient#put(String, byte[])}. */
  public CompletableFuture<Outcome<KvReply.Written>> put(String key, byte[] value) {
    return begin(() -> client.put(key, value));
  }

  /** See {@link KvClient#put(String, byte[], Condition)}. */
  public CompletableFuture<Outcome<KvReply.Written>> put(
      String key, byte[] value, Condition condition) {
    return begin(() -> client.put(key, value, condition));
  }

  /** See {@link KvClient#get}. */
  public CompletableFuture<Outcome<Optional<KvReply.Value>>> get(
      String key, Consistency consistency) {
    return begin(() -> client.get(key, consistency));
  }

  /** See {@link KvClient#delete}. */
  public CompletableFuture<Outcome<KvReply.Deleted>> delete(String key, Condition condition) {
    return begin(() -> client.delete(key, condition));
  }

  /** See {@link KvClient#batch}. */
  public CompletableFuture<Outcome<KvReply.Committed>> batch(List<BatchOperation> operations) {
    return begin(() -> client.batch(operations));
  }

  /** See {@link KvClient#range}. */
  public CompletableFuture<Outcome<KvReply.Page>> range(
      String prefix, Optional<String> after, int pageKeys, Optional<Long> revision) {
    return begin(() -> client.range(prefix, after, pageKeys, revision));
  }

  private <T> CompletableFuture<T> begin(Supplier<T> operation) {
    places.acquireUninterruptibly();
    try {
      return CompletableFuture.supplyAsync(
          () -> {
            try {
              return operation.get();
            } finally {
              places.release();
            }
          },
          threads);
    } catch (RejectedExecutionException closed) {
      places.release();
      throw closed;
    }
  }

  /** Returns the number of operations in flight. */
  public int underWay() {
    return limit - places.availablePermits();
  }

  /** Waits until all operations in flight have finished. */
  @Override
  public void close() {
    threads.close();
  }
}
