package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import sys.storage.raftcluster.operator.pass.reason.BackupReason;
import sys.storage.raftcluster.operator.pass.report.ClusterEvent;

/** What a condition says. */
record Finding(boolean holds, BackupReason reason, String text) {

  static Finding yes(BackupReason reason, String text) {
    return new Finding(true, reason, text);
  }

  static Finding no(BackupReason reason, String text) {
    return new Finding(false, reason, text);
  }

  /** The condition, without its time. */
  Condition as(String type) {
    return new ConditionBuilder()
        .withType(type)
        .withStatus(holds ? "True" : "False")
        .withReason(reason.text())
        .withMessage(text)
        .build();
  }

  /** An event with the same text, which is a warning unless the condition holds. */
  ClusterEvent asEvent(BackupReason eventReason) {
    return new ClusterEvent(
        holds ? ClusterEvent.Severity.NORMAL : ClusterEvent.Severity.WARNING, eventReason, text);
  }
}
