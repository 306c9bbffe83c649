package sys.storage.raft.client.admin;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.UUID;
import sys.storage.raft.client.ConfigurationView;
import sys.storage.raft.client.Member;

/** The response bodies of the admin calls. */
public sealed interface AdminResult {

  /**
   * The response to {@code bootstrap}, {@code add-learner}, {@code remove-learner}, {@code
   * enter-joint} and {@code commit-new}. The configuration in it is committed. {@code fence}
   * returns the member's last configuration in this form too.
   *
   * @param alreadyDone whether the step was already complete, so that this call changed nothing
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Changed(boolean alreadyDone, long term, ConfigurationView configuration)
      implements AdminResult {}

  /** The response to {@code catch-up}: each learner's progress, and whether all are ready. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record CatchUpProgress(boolean caughtUp, List<NodeStatus.Peer> learners) implements AdminResult {}

  /**
   * The response to {@code leave-joint}.
   *
   * @param finished whether all reachable members have confirmed
   * @param confirmed the members that have the committed C(new), and the removed members that know
   *     of their removal
   * @param waiting the members that have not confirmed yet
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record LeaveProgress(boolean finished, List<Member> confirmed, List<Member> waiting)
      implements AdminResult {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Transferred(boolean alreadyDone, Member leader) implements AdminResult {}

  /**
   * The response to {@code force-new-cluster}. The member has recorded the request on disk.
   *
   * @param lastIndex the index of the last entry in the member's log
   * @param lastTerm the term of that entry
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record NewCluster(boolean alreadyDone, UUID newClusterId, long lastIndex, long lastTerm)
      implements AdminResult {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record SnapshotTaken(long index, long sizeBytes) implements AdminResult {}

  /** The response to {@code primary-access}, {@code follow} and {@code promote}. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Standby(boolean alreadyDone, StandbyStatus status) implements AdminResult {}

  /** The response to {@code root-password}. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record RootPasswordSet(boolean alreadyDone) implements AdminResult {}
}
