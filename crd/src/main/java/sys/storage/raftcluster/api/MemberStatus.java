package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** One member, as the leader sees it. */
public record MemberStatus(
    @JsonPropertyDescription("Name of the member's pod") @Required String nodeID,
    @JsonPropertyDescription("Unique ID of the member's data directory. Empty until it is known")
        String incarnation,
    @JsonPropertyDescription("Role of the member in the current configuration") MemberRole role,
    @JsonPropertyDescription("Whether the member has durably stored the leader's log")
        boolean caughtUp,
    @JsonPropertyDescription(
            "Number of log entries by which the member lags behind the leader, rounded up to a"
                + " power of two. Sampled at the last status change")
        long lag,
    @JsonPropertyDescription(
            "When the leader last heard from the member. Sampled at the last status change")
        String lastHeartbeat,
    @JsonPropertyDescription("Kubernetes node of the member's pod. Empty if the pod has none")
        String kubernetesNode,
    @JsonPropertyDescription("Zone of that Kubernetes node. Empty if it is unknown") String zone,
    @JsonPropertyDescription(
            "Bytes, rate and time left of the snapshot that the member is receiving. Empty if it"
                + " receives none")
        String transfer,
    @JsonPropertyDescription(
            "In a joint configuration, the voters to which the member belongs: old, new or both. Otherwise empty")
        String votesIn) {

  public MemberStatus {
    nodeID = nodeID == null ? "" : nodeID;
    incarnation = incarnation == null ? "" : incarnation;
    role = role == null ? MemberRole.OUTSIDE : role;
    lastHeartbeat = lastHeartbeat == null ? "" : lastHeartbeat;
    kubernetesNode = kubernetesNode == null ? "" : kubernetesNode;
    zone = zone == null ? "" : zone;
    transfer = transfer == null ? "" : transfer;
    votesIn = votesIn == null ? "" : votesIn;
  }
}
