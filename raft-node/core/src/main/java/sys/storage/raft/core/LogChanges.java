package sys.storage.raft.core;

import sys.storage.raft.core.log.LoggedConfiguration;
import sys.storage.raft.core.log.SnapshotMetadata;

/**
 * Commits entries, truncates the log, or replaces it with a snapshot. Keeps the configuration, the
 * commit index and the state machine consistent with the log.
 */
final class LogChanges {

  private final Node node;
  private final Applying applying;
  private final Safeguard safeguard;

  LogChanges(Node node, Applying applying, Safeguard safeguard) {
    this.node = node;
    this.applying = applying;
    this.safeguard = safeguard;
  }

  /** The checks of the protocol's invariants. */
  Safeguard safeguard() {
    return safeguard;
  }

  /** Everything up to the index is committed. A lower index than before changes nothing. */
  void commitTo(long index) {
    long within = index > node.log.lastIndex() ? safeguard.commitBeyondLog(index) : index;
    if (within <= node.commit()) {
      return;
    }
    for (LoggedConfiguration logged : node.log.configurationsBetween(node.commit(), within)) {
      node.turn.notice(new Notice.ConfigurationCommitted(logged.index(), logged.configuration()));
    }
    node.committed(within);
    node.tracer.learnedCommit(within);
  }

  /**
   * Removes the entries from the index on.
   *
   * @throws InvariantViolation when a committed entry would be lost
   */
  void truncate(long fromIndex) {
    safeguard.truncating(fromIndex);
    long configurationBefore = node.effective().index();
    node.turn.notice(new Notice.LogTruncated(fromIndex, node.log.lastIndex()));
    node.log.truncateFrom(fromIndex);
    node.turn.truncate(fromIndex);
    node.tracer.step("Truncate");
    if (node.effective().index() != configurationBefore) {
      node.noticeConfiguration();
    }
  }

  /** A received snapshot is on disk and replaces log and state. */
  void install(SnapshotMetadata received) {
    node.replacedBy(received);
    node.turn.logReset();
    node.tracer.step("InstallSnapshot");
    applying.restore(received);
    node.noticeConfiguration();
    node.turn.notice(new Notice.SnapshotInstalled(received.index()));
  }
}
