package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** What to make a backup of. */
public record RaftBackupSpec(
    @JsonPropertyDescription("Name of the RaftCluster to back up, in the same namespace")
        @Required
        @Size(min = 1, max = 40)
        @ValidationRule(
            value = "self == oldSelf",
            message = "cluster cannot be changed: create another RaftBackup")
        String cluster,
    @JsonPropertyDescription(
            "Where to store the backup. Defaults to spec.backup.destination of the RaftCluster")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = DestinationSpec.class)
        DestinationSpec destination,
    @JsonPropertyDescription(
            "Take the backup even if no majority of the members confirms that it is current. Such a"
                + " backup may lack acknowledged writes, and has status.unconfirmed")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean allowUnconfirmed) {

  public RaftBackupSpec {
    cluster = cluster == null ? "" : cluster;
    destination = destination == null ? DestinationSpec.NONE : destination;
  }
}
