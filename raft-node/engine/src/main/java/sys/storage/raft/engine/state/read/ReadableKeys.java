package sys.storage.raft.engine.state.read;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.keyspace.Keyspace;

/**
 * Reads of keys, at the newest revision or an earlier one.
 *
 * <p>Any thread may call these methods, but an event loop may call only those that never block.
 */
public interface ReadableKeys {

  /** Reads of this state, which may decline to give a result. */
  @FunctionalInterface
  interface Reads<T, E extends Exception> {
    Optional<T> run() throws E;
  }

  /** Runs several reads, between which no command is executed. */
  <T> T read(Supplier<T> read);

  /** Runs reads of this state, or returns empty if they would have to wait for a command. */
  <T, E extends Exception> Optional<T> readAtOnce(Reads<T, E> reads) throws E;

  long revision();

  /** The oldest revision that can be read. Never blocks. */
  long oldestRevision();

  /** Reads a key at the newest revision. */
  StateReadResult.Found<Optional<KeyValue>> get(Key key);

  StateReadResult<Optional<KeyValue>> get(Key key, long revision);

  /** Reads one page of keys, in key order. A page ends early at {@link RangePage#MAX_BYTES}. */
  StateReadResult<RangePage> range(RangeQuery query);

  /** Reads the slice of a range that follows {@code after}, by default at the newest revision. */
  StateReadResult<Keyspace.Slice> slice(
      KeyRange range, Optional<Key> after, OptionalLong revision, int limit);

  /** Keeps a revision readable, by default the newest one. The caller must close the result. */
  StateReadResult<PinnedRevision> pin(OptionalLong revision);

  /** Waits until the state reaches a revision. Returns false if the timeout elapses first. */
  boolean awaitRevision(long revision, Duration timeout) throws InterruptedException;
}
