package sys.storage.harness.bench.compare;

/** A cluster of three members on this machine. */
public interface Store extends AutoCloseable {

  /** The key that all operations use. */
  String KEY = "bench";

  /** The value that all writes use. */
  String VALUE = "x".repeat(100);

  /** Returns the name of the store, including the version for a third-party store. */
  String name();

  /** Returns the current counters of the cluster. */
  Usage usage();

  /** Stops the members and removes their data. Thread-safe. */
  @Override
  void close();
}
