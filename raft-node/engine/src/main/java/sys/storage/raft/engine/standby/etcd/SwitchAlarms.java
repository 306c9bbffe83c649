package sys.storage.raft.engine.standby.etcd;

import com.google.common.collect.ImmutableSet;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import sys.storage.raft.engine.standby.LocalClusterAccess;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.etcd.api.AlarmMember;
import sys.storage.raft.etcd.api.AlarmType;

/**
 * The CORRUPT alarms with which this cluster stops an etcd's writes. An alarm's member ID is a tag:
 * a hash of the cluster's ID, followed by the role version of one attempt to switch. Only alarms of
 * earlier versions are disarmed, so neither a deposed leader nor a delayed call can remove the
 * alarm on which a switch relies. One thread makes the calls, and any thread may read the findings.
 */
final class SwitchAlarms {
  private static final int VERSION_BITS = 24;
  private static final long VERSION_MASK = (1L << VERSION_BITS) - 1;

  /** A new cluster has this role version as a standby, until its first switch. */
  private static final long BEFORE_ANY_SWITCH = 1;

  private final FindingsLog findings;
  private final long prefix;
  private volatile long sweptVersion = BEFORE_ANY_SWITCH;
  private volatile boolean writesStopped;

  /**
   * @param raised whether the alarm of the current attempt is active
   * @param others the alarms that this cluster has not raised
   */
  record Found(boolean raised, Set<AlarmMember> others) {}

  SwitchAlarms(LocalClusterAccess cluster) {
    this.findings = new FindingsLog(cluster);
    this.prefix =
        Hashing.sha256().hashUnencodedChars(cluster.id().toString()).asLong()
            & Long.MAX_VALUE
            & ~VERSION_MASK;
  }

  static boolean mayExist(Lineage lineage) {
    return lineage.etcd().isPresent() && lineage.standing().version() > BEFORE_ANY_SWITCH;
  }

  void raise(EtcdClient etcd, long roleVersion) throws IOException, InterruptedException {
    guardAccounts();
    writesStopped = true;
    etcd.raiseAlarm(prefix | roleVersion);
  }

  /** Shows that etcd lets this cluster change alarms, by disarming one that no attempt raises. */
  void rehearse(EtcdClient etcd) throws IOException, InterruptedException {
    etcd.disarm(prefix);
  }

  private void guardAccounts() throws IOException, InterruptedException {
    findings.record(findings.source(), it -> it.withAccountsGuarded(true));
  }

  Set<AlarmMember> others(List<AlarmMember> active) {
    return active.stream().filter(it -> !isOwn(it)).collect(ImmutableSet.toImmutableSet());
  }

  /** Disarms the alarms of attempts that have ended, and returns what remains. */
  Found sweep(EtcdClient etcd, long roleVersion) throws IOException, InterruptedException {
    List<AlarmMember> active = etcd.alarms();
    List<Long> tags = active.stream().filter(this::isOwn).map(AlarmMember::getMemberID).toList();
    for (long tag : tags) {
      if (hasEnded(tag, roleVersion)) {
        writesStopped = true;
        // A delayed call may have raised the alarm after the guard was lifted.
        guardAccounts();
        etcd.disarm(tag);
      } else if (!findings.current().accountsGuarded()) {
        guardAccounts();
      }
    }
    boolean raised = tags.contains(prefix | roleVersion);
    writesStopped = raised;
    sweptVersion = roleVersion;
    return new Found(raised, others(active));
  }

  private boolean isOwn(AlarmMember alarm) {
    return alarm.getAlarm() == AlarmType.CORRUPT && (alarm.getMemberID() & ~VERSION_MASK) == prefix;
  }

  private static boolean hasEnded(long tag, long roleVersion) {
    return (tag & VERSION_MASK) < roleVersion;
  }

  boolean writesStopped() {
    return writesStopped;
  }

  /** Whether etcd was last seen without an alarm of this cluster, and in this role version. */
  boolean areGoneAt(long roleVersion) {
    return sweptVersion >= roleVersion && !writesStopped;
  }
}
