package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A volume that backups are kept on. */
public record ClaimDestination(
    @JsonPropertyDescription("Name of a PersistentVolumeClaim in the same namespace")
        @Required
        @Size(min = 1, max = 253)
        String claimName) {

  /** What is not written: the field is absent. */
  public static final ClaimDestination NONE = new ClaimDestination();

  public ClaimDestination {
    claimName = claimName == null ? "" : claimName;
  }

  /** What is not written. */
  public ClaimDestination() {
    this("");
  }
}
