package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** The backup that a new cluster begins with. */
@ValidationRule(
    value =
        "[has(self.backup) && self.backup != '', has(self.cluster), has(self.destination) && has(self.name) && self.name != ''].exists_one(given, given)",
    message =
        "restoreFrom needs exactly one of cluster, backup (a RaftBackup in the same namespace), and destination with name")
@ValidationRule(
    value =
        "[has(self.time) && self.time != '', has(self.etcdRevision), has(self.revision) && self.revision != 0].filter(given, given).size() <= 1",
    message = "restoreFrom takes a time or an etcdRevision, not both")
public record RestoreSpec(
    @JsonPropertyDescription(
            "Name of the old RaftCluster, which need not exist any more. Without time or etcdRevision, its latest archived state is restored. Without destination, its files are sought where it stores them, or else in this cluster's backup.destination")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @Size(min = 1, max = 253)
        String cluster,
    @JsonPropertyDescription(
            "Name of a RaftBackup in the same namespace. Without time or etcdRevision, later writes are not restored")
        @Size(max = 253)
        String backup,
    @JsonPropertyDescription("Where the files are stored. Use it together with cluster or name")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = DestinationSpec.class)
        DestinationSpec destination,
    @JsonPropertyDescription(
            "Name of the backup within the destination, including its folder, for example"
                + " demo-1b2c3d4e/monday. A RaftBackup shows this value in status.name. The folder alone means the latest archived state")
        @Size(max = 512)
        String name,
    @JsonPropertyDescription(
            "After restoring the backup, replay the archived log up to this time, for example"
                + " 2026-12-23T10:15:00Z")
        @Size(max = 32)
        @ValidationRule(
            value =
                "self == '' ||"
                    + " self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,9})?Z$')",
            messageExpression = "'time ' + self + ' is not a time like 2026-12-23T10:15:00Z'")
        String time,
    @JsonPropertyDescription(
            "Replay the archived log up to this revision, as etcdctl, changes and rewind print it")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        @Min(1)
        long etcdRevision,
    @JsonPropertyDescription(
            "No new restore accepts this field, which counted one lower than etcdctl. Use etcdRevision")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        long revision) {

  /** What is not written: the field is absent. */
  public static final RestoreSpec NONE = new RestoreSpec();

  public RestoreSpec {
    cluster = cluster == null ? "" : cluster;
    backup = backup == null ? "" : backup;
    destination = destination == null ? DestinationSpec.NONE : destination;
    name = name == null ? "" : name;
    time = time == null ? "" : time;
  }

  /** What is not written. */
  public RestoreSpec() {
    this("", "", DestinationSpec.NONE, "", "", 0, 0);
  }

  /** Whether the field is there. */
  public boolean asked() {
    return !cluster.isEmpty() || !backup.isEmpty() || !name.isEmpty();
  }

  /** Whether another moment than that of the backup is meant. */
  public boolean namesMoment() {
    return !time.isEmpty() || etcdRevision > 0;
  }

  /** Whether the restore may need the archived log, and so as much memory as a member. */
  public boolean replaysLog() {
    return namesMoment()
        || !cluster.isEmpty()
        || (backup.isEmpty() && !name.matches(".*[^/]/[^/].*"));
  }

  /** The backup in a few words. */
  public String describe() {
    if (!cluster.isEmpty()) {
      return "the cluster " + cluster;
    }
    return backup.isEmpty() ? destination.locationOf(name) : "RaftBackup " + backup;
  }
}
