package sys.storage.harness.simulation.runs.standby;

import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raft.engine.state.KeyValueState;

/**
 * A cluster's state after one committed entry. The moments of a cluster form a tree, which branches
 * where its volumes were rolled back.
 */
final class Moment {

  private final Optional<Moment> parent;
  private final long index;
  private final Execution state;
  private final Instant created;
  private final Instant committed;

  Moment(Optional<Moment> parent, long index, Execution state, Instant created, Instant committed) {
    this.parent = parent;
    this.index = index;
    this.state = state;
    this.created = created;
    this.committed = committed;
  }

  long index() {
    return index;
  }

  /** When the leader created the entry. */
  Instant created() {
    return created;
  }

  boolean hasStateOf(KeyValueState other) {
    return index == other.appliedIndex()
        && state.revision() == other.revision()
        && state.hash() == other.hash().hash();
  }

  private Stream<Moment> andAncestors() {
    return Stream.iterate(Optional.of(this), Optional::isPresent, it -> it.orElseThrow().parent)
        .map(Optional::orElseThrow);
  }

  boolean includes(Moment other) {
    return andAncestors().anyMatch(other::equals);
  }

  /** The newest of this moment and its ancestors that was acknowledged before a time. */
  Optional<Moment> acknowledgedBefore(Instant time) {
    return andAncestors().filter(moment -> moment.committed.isBefore(time)).findFirst();
  }
}
