package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The role of a cluster that is a standby, was one, or has had one. */
public record StandbyState(
    @JsonPropertyDescription(
            "One of primary, standby, promoting and fenced. Only a primary accepts writes")
        String role,
    @JsonPropertyDescription("Increases with each promotion") long epoch,
    @JsonPropertyDescription(
            "How far a standby is behind its primary, in whole seconds, or -1 if that is unknown."
                + " Updated at most every 10 seconds")
        long delaySeconds,
    @JsonPropertyDescription(
            "How far a standby is behind its primary, in revisions, or -1 if that is unknown. A"
                + " delay of less than a second counts as 0")
        long delayRevisions,
    @JsonPropertyDescription(
            "When the reported delay, or the message of the Replicating condition, last changed")
        String updatedAt,
    @JsonPropertyDescription(
            "A promoted cluster has every write of the former primary up to this revision of the HTTP API, which is one lower than that of etcdctl")
        long promotedAtRevision,
    @JsonPropertyDescription(
            "During a move from etcd, the code of a question that only a person can answer. The conditions give the question. To confirm it, copy the code into the annotation storage.sys/confirm")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String confirmation) {

  /** The value of a delay that is not known. */
  public static final long UNKNOWN = -1;

  /** The field is absent. */
  public static final StandbyState NONE = new StandbyState();

  public StandbyState {
    role = role == null ? "" : role;
    updatedAt = updatedAt == null ? "" : updatedAt;
    confirmation = confirmation == null ? "" : confirmation;
  }

  /** The value that is not serialized. */
  public StandbyState() {
    this("", 0, 0, 0, "", 0, "");
  }
}
