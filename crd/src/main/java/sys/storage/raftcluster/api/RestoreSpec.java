package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** The backup that a new cluster begins with. */
@ValidationRule(
    value =
        "(has(self.backup) && self.backup != '') != (has(self.destination) && has(self.name) &&"
            + " self.name != '')",
    message =
        "restoreFrom needs either backup (a RaftBackup in the same namespace), or destination and"
            + " name")
@ValidationRule(
    value = "!has(self.time) || self.time == '' || !has(self.revision) || self.revision == 0",
    message = "restoreFrom takes a time or a revision, not both")
public record RestoreSpec(
    @JsonPropertyDescription("Name of a RaftBackup in the same namespace") @Size(max = 253)
        String backup,
    @JsonPropertyDescription(
            "Where the backup is stored. Use it together with name when no RaftBackup exists for the"
                + " backup")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = DestinationSpec.class)
        DestinationSpec destination,
    @JsonPropertyDescription(
            "Name of the backup within the destination, including its folder, for example"
                + " demo-1b2c3d4e/monday. A RaftBackup shows this value in status.name")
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
            "After restoring the backup, replay the archived log up to this revision")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        long revision) {

  /** What is not written: the field is absent. */
  public static final RestoreSpec NONE = new RestoreSpec();

  public RestoreSpec {
    backup = backup == null ? "" : backup;
    destination = destination == null ? DestinationSpec.NONE : destination;
    name = name == null ? "" : name;
    time = time == null ? "" : time;
  }

  /** What is not written. */
  public RestoreSpec() {
    this("", DestinationSpec.NONE, "", "", 0);
  }

  /** Whether the field is there. */
  public boolean asked() {
    return !backup.isEmpty() || !name.isEmpty();
  }

  /** Whether another moment than that of the backup is meant. */
  public boolean namesMoment() {
    return !time.isEmpty() || revision > 0;
  }

  /** The backup in a few words. */
  public String describe() {
    return backup.isEmpty() ? destination.locationOf(name) : "RaftBackup " + backup;
  }
}
