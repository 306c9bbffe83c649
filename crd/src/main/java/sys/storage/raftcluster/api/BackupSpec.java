package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** Where and when backups of a cluster are made. */
public record BackupSpec(
    @JsonPropertyDescription("Where backups are stored") @Required DestinationSpec destination,
    @JsonPropertyDescription(
            "Backup schedule in cron format: minute, hour, day of month, month, day of week. For"
                + " example, 0 3 * * * runs every day at 03:00. If unset, backups are taken only"
                + " on demand")
        @Size(max = 128)
        String schedule,
    @JsonPropertyDescription("Time zone of the schedule, for example Europe/Berlin")
        @Default("UTC")
        @Size(max = 64)
        String timeZone,
    @JsonPropertyDescription(
            "How long scheduled backups are kept. A backup is deleted when neither keepLast nor"
                + " keepDays retains it. The newest backup is always kept. If unset, all backups"
                + " are kept")
        RetentionSpec retention,
    @JsonPropertyDescription(
            "Cron schedule of the drill, which test-restores the newest backup. The value never"
                + " disables the drill. If unset, the drill runs once a day")
        @Size(max = 128)
        String drill,
    @JsonPropertyDescription(
            "Continuously archive the Raft log to the destination. A new cluster can then be"
                + " restored to any point in time, not only to the time of a backup")
        @Default("false")
        boolean archive) {

  /** The drill that there is none of. */
  public static final String NEVER = "never";

  /** What is not written: the field is absent. */
  public static final BackupSpec NONE = new BackupSpec();

  public BackupSpec {
    destination = destination == null ? DestinationSpec.NONE : destination;
    schedule = schedule == null ? "" : schedule;
    timeZone = timeZone == null ? "UTC" : timeZone;
    retention = retention == null ? RetentionSpec.FOR_EVER : retention;
    drill = drill == null ? "" : drill;
  }

  /** What is not written. */
  public BackupSpec() {
    this(DestinationSpec.NONE, "", "UTC", RetentionSpec.FOR_EVER, "", false);
  }
}
