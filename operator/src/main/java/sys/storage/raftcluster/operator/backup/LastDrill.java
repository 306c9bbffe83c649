package sys.storage.raftcluster.operator.backup;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.reason.BackupReason;

/**
 * A RaftCluster's last drill (a test restore, see {@link RestoreDrills}). It is stored in an
 * annotation of the RaftCluster, because the RaftBackup may be deleted and a status may be dropped.
 *
 * @param backup the name of the RaftBackup that the drill tested
 * @param folder the folder of the backup, which names the cluster ID
 */
record LastDrill(Instant at, String backup, String folder, Finding result) {

  /** The annotation. Its value is {@code TIME BACKUP FOLDER REASON MESSAGE}. */
  static final String ANNOTATION = "storage.sys/last-drill";

  private static final int WORDS = 5;

  /**
   * Reads the annotation of a cluster. A drill of another cluster ID's backup is ignored.
   *
   * @param now the current time. If the annotation's time is later than this, the annotation is
   *     ignored, because it was written while a clock was ahead.
   */
  static Optional<LastDrill> of(RaftCluster cluster, BackupHistory history, Instant now) {
    return Optional.ofNullable(cluster.getMetadata().getAnnotations())
        .map(annotations -> annotations.get(ANNOTATION))
        .flatMap(text -> parse(text, history))
        .filter(last -> last.folder.equals(history.folder()))
        .filter(last -> !last.at.isAfter(now));
  }

  private static Optional<LastDrill> parse(String text, BackupHistory history) {
    String[] words = text.split(" ", WORDS);
    try {
      Instant at = Instant.parse(words[0]);
      if (words.length == WORDS) {
        return result(words[3], words[4]).map(it -> new LastDrill(at, words[1], words[2], it));
      }
      // An earlier release wrote only the first two words, and left the result on the RaftBackup.
      return history.good().stream()
          .filter(it -> words.length == 2 && it.getMetadata().getName().equals(words[1]))
          .flatMap(
              it -> BackupWrites.find(it.progress().conditions(), RestoreDrills.VERIFIED).stream())
          .filter(it -> it.getMessage().contains(words[0]))
          .flatMap(it -> result(it.getReason(), it.getMessage()).stream())
          .map(it -> new LastDrill(at, words[1], history.folder(), it))
          .findFirst();
    } catch (DateTimeException e) {
      return Optional.empty(); // The value was edited and is invalid.
    }
  }

  private static Optional<Finding> result(String reason, String text) {
    return BackupReason.parse(reason).map(it -> new Finding(it == BackupReason.VERIFIED, it, text));
  }

  @Override
  public String toString() {
    return String.join(" ", at.toString(), backup, folder, result.reason().text(), result.text());
  }
}
