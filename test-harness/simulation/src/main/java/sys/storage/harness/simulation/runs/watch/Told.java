package sys.storage.harness.simulation.runs.watch;

import java.util.List;

/** A response that a client receives from a watch. Revisions are those of the etcd API. */
public sealed interface Told {

  /** Changes, in the order of the answer. */
  record Events(List<At> changes) implements Told {
    public Events {
      changes = List.copyOf(changes);
    }
  }

  /** A change and its revision. */
  record At(long revision, Change change) {}

  /** All changes up to this revision have been delivered. */
  record Progress(long revision) implements Told {}

  /**
   * The watch has ended because its next revision was compacted.
   *
   * @param oldest the oldest revision that can still be watched
   */
  record Compacted(long oldest) implements Told {}
}
