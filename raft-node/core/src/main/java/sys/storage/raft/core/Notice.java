package sys.storage.raft.core;

import java.util.Optional;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;

/** Something worth a log line or a counter. */
public sealed interface Notice {

  record RoleChanged(Role from, Role to, long term) implements Notice {}

  record LeaderChanged(Optional<MemberId> leader, long term) implements Notice {}

  record ElectionStarted(long term, boolean preVote) implements Notice {}

  /** This leader transfers its leadership, because its disk holds up a healthy quorum. */
  record SlowLeaderHandsOver(MemberId successor) implements Notice {}

  /** A configuration took effect, because it was appended or because a later one was truncated. */
  record ConfigurationChanged(long index, Configuration configuration) implements Notice {}

  record ConfigurationCommitted(long index, Configuration configuration) implements Notice {}

  record LogTruncated(long fromIndex, long lastIndexBefore) implements Notice {}

  record SnapshotSendStarted(MemberId peer, long snapshotIndex) implements Notice {}

  record SnapshotInstalled(long snapshotIndex) implements Notice {}

  /** A message that was not meant for this member, or not of this cluster. */
  record MessageRefused(String reason) implements Notice {}

  /**
   * A protocol violation, recorded in an unsafe mode. In safe mode the node stops instead.
   *
   * @param text a description of the violation
   */
  record Violation(String text) implements Notice {}

  /** This node was removed from the cluster, and records its removal on disk. */
  record Retired(long configurationIndex) implements Notice {}
}
