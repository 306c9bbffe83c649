package sys.storage.raftcluster.operator.backup;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import sys.storage.raftcluster.api.RaftCluster;

/**
 * The time of a RaftCluster's last drill (a test restore, see {@link RestoreDrills}), and the
 * RaftBackup that the drill tested. Both are stored on the RaftCluster, because the RaftBackup may
 * be deleted.
 */
record LastDrill(Instant at, String backup) {

  /** The annotation, with a value such as {@code 2026-12-23T04:00:07Z demo-20261223-0300}. */
  static final String ANNOTATION = "storage.sys/last-drill";

  /**
   * Reads the annotation of a cluster.
   *
   * @param now the current time. If the annotation's time is later than this, the annotation is
   *     ignored, because it was written while a clock was ahead.
   */
  static Optional<LastDrill> of(RaftCluster cluster, Instant now) {
    return Optional.ofNullable(cluster.getMetadata().getAnnotations())
        .map(annotations -> annotations.get(ANNOTATION))
        .flatMap(LastDrill::parse)
        .filter(last -> !last.at.isAfter(now));
  }

  private static Optional<LastDrill> parse(String text) {
    String[] parts = text.split(" ", 2);
    try {
      return parts.length < 2
          ? Optional.empty()
          : Optional.of(new LastDrill(Instant.parse(parts[0]), parts[1]));
    } catch (DateTimeException e) {
      return Optional.empty(); // The value was edited and is invalid.
    }
  }

  @Override
  public String toString() {
    return at + " " + backup;
  }
}
