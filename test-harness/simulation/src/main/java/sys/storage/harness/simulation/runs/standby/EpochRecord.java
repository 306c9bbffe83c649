package sys.storage.harness.simulation.runs.standby;

import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** What really happened in one epoch. */
final class EpochRecord {

  private final UUID owner;
  private final NavigableMap<Long, State> committed = new TreeMap<>();
  private Optional<UUID> continuedBy = Optional.empty();
  private boolean ended;

  /** The owner's state after one entry. */
  record State(long hash, long revision, Version version) {}

  /**
   * @param owner the id of the first cluster that was seen in the epoch
   */
  EpochRecord(UUID owner) {
    this.owner = owner;
  }

  UUID owner() {
    return owner;
  }

  void commit(long index, State state) {
    committed.put(index, state);
  }

  Optional<State> at(long index) {
    return Optional.ofNullable(committed.get(index));
  }

  State last() {
    return committed.lastEntry().getValue();
  }

  /** Notes that another cluster relies on the owner to accept no more writes. */
  void end() {
    ended = true;
  }

  boolean hasEnded() {
    return ended;
  }

  /** Returns false if another cluster has already continued the epoch without a gap. */
  boolean continueIn(UUID cluster) {
    end();
    continuedBy = continuedBy.or(() -> Optional.of(cluster));
    return continuedBy.get().equals(cluster);
  }
}
