package sys.storage.harness.testbed.load;

import java.time.Duration;

/**
 * The options of a load.
 *
 * @param clients the number of clients, 1 to 256; each has one operation in flight
 * @param keys the number of keys in use at a time, 1 to 100,000
 * @param operationsPerKey the number of operations after which a key is replaced, at least 1
 * @param mix the share of each kind of operation
 * @param valueBytes the size of each value, 16 bytes to 1 MiB; values are unique
 * @param deadline the timeout of one operation, including the client's retries
 * @param interval the time between the starts of a client's operations; with zero, an operation
 *     starts as soon as the previous one ends
 * @param speaksEtcd whether every second client uses the etcd API
 */
public record LoadOptions(
    int clients,
    int keys,
    long operationsPerKey,
    Mix mix,
    int valueBytes,
    Duration deadline,
    Duration interval,
    boolean speaksEtcd) {

  /** The number of operations per key at which keys are never replaced. */
  public static final long FOR_EVER = Long.MAX_VALUE;

  /** Eight clients, 200 keys, 10 % reads, 100-byte values and a deadline of ten seconds. */
  public static final LoadOptions STEADY =
      new LoadOptions(
          8,
          200,
          FOR_EVER,
          Mix.readsAndPuts(10),
          100,
          Duration.ofSeconds(10),
          Duration.ZERO,
          false);

  public LoadOptions {
    within("clients", clients, 1, 256);
    within("keys", keys, 1, 100_000);
    within("operationsPerKey", operationsPerKey, 1, FOR_EVER);
    within("valueBytes", valueBytes, 16, 1 << 20);
  }

  /** Returns a copy with a different number of clients. */
  public LoadOptions withClients(int count) {
    return new LoadOptions(
        count, keys, operationsPerKey, mix, valueBytes, deadline, interval, speaksEtcd);
  }

  private static void within(String name, long value, long least, long most) {
    if (value < least || value > most) {
      throw new IllegalArgumentException(
          "%s %d is outside %d..%d".formatted(name, value, least, most));
    }
  }
}
