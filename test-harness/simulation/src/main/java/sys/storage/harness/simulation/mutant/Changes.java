package sys.storage.harness.simulation.mutant;

import java.util.List;
import sys.storage.harness.mutation.Edit;
import sys.storage.harness.mutation.Mutant.Change;

/**
 * Helpers that name the code a mutant changes, and the checks that are not simulator invariants.
 */
final class Changes {

  private Changes() {}

  /** The core's own checks, which run before any invariant of the simulator. */
  static final String CORE = "InvariantViolation";

  /** The check of the log itself, that an entry follows the one before it. */
  static final String LOG = "IllegalArgumentException";

  static Change core(String target, Edit... edits) {
    return new Change("sys.storage.raft.core." + target, List.of(edits));
  }

  static Change server(String target, Edit... edits) {
    return new Change("sys.storage.raft." + target, List.of(edits));
  }

  /** A change to simulator code that stands in for a part of the server. */
  static Change simulator(String target, Edit... edits) {
    return new Change("sys.storage.harness.simulation." + target, List.of(edits));
  }

  static Change operator(String target, Edit... edits) {
    return new Change("sys.storage.raftcluster.operator." + target, List.of(edits));
  }
}
