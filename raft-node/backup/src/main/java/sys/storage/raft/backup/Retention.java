package sys.storage.raft.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/**
 * Decides which backups and which part of the archived log are kept (rule 32 in
 * docs/internals/protocol.md). Only scheduled backups and the archiver's own backups expire. The
 * newest confirmed backup and all later ones never expire. An unconfirmed backup does not count,
 * because it may lack writes that an older backup has.
 *
 * @param last how many of the newest backups are kept; 0 disables this rule
 * @param days how many days a backup is kept; 0 disables this rule
 * @param series the backups that these rules count
 */
public record Retention(int last, int days, Series series) {

  /** The backups that are taken regularly. */
  public enum Series {
    /** A schedule takes them. A backup that the archiver takes in between does not displace any. */
    SCHEDULED,

    /** The archiver takes them, because there is no schedule. */
    BY_ARCHIVER;

    private boolean includes(Manifest backup) {
      return backup.scheduled() && backup.takenByArchiver() == (this == BY_ARCHIVER);
    }
  }

  /** Whether both rules are disabled, in which case no backup is ever deleted. */
  boolean isForEver() {
    return last == 0 && days == 0;
  }

  /**
   * Returns the backups that no rule keeps, oldest first.
   *
   * @param backups one owner's backups, oldest first
   */
  List<Manifest> expired(List<Manifest> backups, Instant now) {
    List<Manifest> counted =
        backups.stream().filter(series::includes).filter(Manifest::confirmed).toList();
    if (isForEver() || counted.isEmpty()) {
      return List.of();
    }
    Manifest oldestOfLast = counted.get(Math.max(0, counted.size() - Math.max(1, last)));
    return backups.subList(0, backups.indexOf(oldestOfLast)).stream()
        .filter(this::canExpire)
        .filter(backup -> days == 0 || Duration.between(backup.taken(), now).toDays() >= days)
        .toList();
  }

  private boolean canExpire(Manifest backup) {
    return series.includes(backup) || backup.takenByArchiver();
  }

  /**
   * Returns the log index after which a restore may need the archived log. An old on-demand backup
   * does not hold the log back, because the log would then grow without limit.
   *
   * @param backups one owner's backups, oldest first
   */
  long logNeededAfter(List<Manifest> backups) {
    boolean keepsAll =
        isForEver() || backups.stream().filter(Manifest::confirmed).noneMatch(this::canExpire);
    // The oldest backup need not have the lowest index, because volumes may have been rolled back.
    return backups.stream()
        .dropWhile(backup -> !keepsAll && !canExpire(backup))
        .mapToLong(Manifest::index)
        .min()
        .orElse(0);
  }

  /**
   * Returns the time from which nothing expires, for the sake of backups in cold storage. Nothing
   * is known about those but their age, so each counts as retained unless both rules exclude that.
   *
   * @param refused when the manifests were written that the store refuses to read
   * @param backups one owner's other backups
   */
  Instant retainedSince(List<Instant> refused, List<Manifest> backups, Instant now) {
    return refused.stream()
        .filter(written -> mayBeRetained(written, backups, now))
        .min(Comparator.naturalOrder())
        // A manifest is written at the end of its backup.
        .map(written -> written.minus(Duration.ofDays(1)))
        .orElse(Instant.MAX);
  }

  private boolean mayBeRetained(Instant written, List<Manifest> others, Instant now) {
    long newer =
        others.stream()
            .filter(it -> series.includes(it) && it.confirmed() && it.taken().isAfter(written))
            .count();
    return isForEver()
        || Duration.between(written, now).toDays() < days
        || newer < Math.max(1, last);
  }
}
