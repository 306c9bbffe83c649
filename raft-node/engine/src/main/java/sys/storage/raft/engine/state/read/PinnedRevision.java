package sys.storage.raft.engine.state.read;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.keyspace.ContentHash;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.Values;
import sys.storage.raft.engine.state.keyspace.changes.ChangePosition;
import sys.storage.raft.engine.state.keyspace.history.History;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;

/**
 * A revision that stays readable while the state changes and its history is compacted. Each read
 * holds the state's lock only for one slice. A read fails as compacted only if the {@linkplain
 * HistoryPins.Limits limits for pins} are exceeded.
 */
public final class PinnedRevision implements RangeSource, AutoCloseable {

  /** Gives access to the keyspace under the state's lock. */
  public interface Slices {
    <T> T readSlice(boolean isLong, Function<Keyspace, T> slice);
  }

  private final Slices state;
  private final long revision;
  private final HistoryPins.Pin pin;

  public PinnedRevision(Slices state, long revision, HistoryPins.Pin pin) {
    this.state = state;
    this.revision = revision;
    this.pin = pin;
  }

  public long revision() {
    return revision;
  }

  @Override
  public Keyspace.Slice read(KeyRange range, Optional<Key> after, int limit, Values values)
      throws EtcdFailure {

    return reading(
        after.isPresent(), keyspace -> keyspace.scan(range, after, revision, limit, values));
  }

  @Override
  public long count(KeyRange range) throws EtcdFailure {
    return reading(true, keyspace -> keyspace.count(range, revision));
  }

  @Override
  public Key nearEnd(KeyRange range) throws EtcdFailure {
    return reading(true, keyspace -> keyspace.nearEnd(range));
  }

  @Override
  public KeyValue get(Key key) throws EtcdFailure {
    return reading(true, keyspace -> keyspace.get(key, revision).orElseThrow());
  }

  /** A change in the history, and the memory that it takes there. */
  public record Footprint(Key key, long revision, long bytes) {}

  /** Reports the changes up to this revision, except those that are compacted meanwhile. */
  public void forEachChange(Consumer<Footprint> visit) throws EtcdFailure {
    var slice = new ArrayList<Footprint>();
    ChangePosition next = ChangePosition.startOf(0);
    while (next.revision() <= revision) {
      ChangePosition from = next;
      next = reading(true, keyspace -> readChanges(keyspace, from, slice));
      slice.forEach(visit);
      slice.clear();
    }
  }

  private ChangePosition readChanges(
      Keyspace keyspace, ChangePosition from, List<Footprint> slice) {
    History history = keyspace.history();
    long first = keyspace.compactor().firstWatched();
    long position =
        from.revision() < first
            ? history.startOf(first)
            : history.startOf(from.revision()) + from.offset();
    for (long end = history.startOf(revision + 1); position < end; ) {
      long changed = history.revisionAt(position);
      if (slice.size() == History.SLICE_CHANGES) {
        return new ChangePosition(changed, position - history.startOf(changed));
      }
      long after = history.after(position);
      slice.add(new Footprint(history.keyAt(position), changed, after - position));
      position = after;
    }
    return ChangePosition.startOf(revision + 1);
  }

  /** Computes what {@link Keyspace#keysHash} was at this revision. */
  public long keysHash() throws EtcdFailure {
    var hash = new ContentHash();
    Optional<Key> after = Optional.empty();
    do {
      Keyspace.Slice slice = read(KeyRange.ALL, after, Values.NEEDED);
      slice.items().forEach(hash::add);
      after = slice.resumeAfter();
    } while (after.isPresent());
    return hash.at(revision);
  }

  private <T> T reading(boolean isLong, Function<Keyspace, T> read) throws EtcdFailure {
    return state
        .readSlice(
            isLong,
            keyspace ->
                isReadable(keyspace) ? Optional.of(read.apply(keyspace)) : Optional.<T>empty())
        .orElseThrow(() -> new EtcdFailure(EtcdFailure.Reason.COMPACTED));
  }

  private boolean isReadable(Keyspace keyspace) {
    long oldest = pin.isReleased() ? keyspace.oldestRevision() : keyspace.history().forgotten();
    return Math.max(oldest, keyspace.history().lastOmission()) <= revision
        && revision <= keyspace.revision();
  }

  @Override
  public void close() {
    pin.close();
  }
}
