package sys.storage.raft.node.standby.etcd;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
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

  private final long prefix;
  private volatile long sweptVersion = BEFORE_ANY_SWITCH;
  private volatile boolean writesStopped;

  /**
   * @param raised whether the alarm of the current attempt is active
   * @param foreign the member ID of a CORRUPT alarm that this cluster has not raised
   */
  record Found(boolean raised, OptionalLong foreign) {
    /**
     * Refuses the switch if etcd has a CORRUPT alarm that this cluster has not raised. Two clusters
     * must not both continue one etcd's revisions, and none those of a damaged etcd.
     */
    void requireNoForeignAlarm() throws CopyRefused {
      if (foreign.isPresent()) {
        throw new CopyRefused(
            "etcd has a CORRUPT alarm for the member ID %s, so it is damaged, or another cluster is switching from it: find the cause before you run etcdctl alarm disarm"
                .formatted(Long.toUnsignedString(foreign.getAsLong())));
      }
    }
  }

  SwitchAlarms(UUID cluster) {
    this.prefix =
        Hashing.sha256().hashUnencodedChars(cluster.toString()).asLong()
            & Long.MAX_VALUE
            & ~VERSION_MASK;
  }

  static boolean mayExistAt(long roleVersion) {
    return roleVersion > BEFORE_ANY_SWITCH;
  }

  void raise(EtcdClient etcd, long roleVersion) throws IOException, InterruptedException {
    writesStopped = true;
    etcd.raiseAlarm(prefix | roleVersion);
  }

  /** Disarms the alarms of attempts that have ended, and returns what remains. */
  Found sweep(EtcdClient etcd, long roleVersion) throws IOException, InterruptedException {
    List<Long> tags =
        etcd.alarms().stream()
            .filter(alarm -> alarm.getAlarm() == AlarmType.CORRUPT)
            .map(AlarmMember::getMemberID)
            .toList();
    OptionalLong foreign = OptionalLong.empty();
    for (long tag : tags) {
      if (!isOwn(tag)) {
        foreign = OptionalLong.of(tag);
      } else if (hasEnded(tag, roleVersion)) {
        writesStopped = true;
        etcd.disarm(tag);
      }
    }
    boolean raised = tags.contains(prefix | roleVersion);
    writesStopped = raised;
    sweptVersion = roleVersion;
    return new Found(raised, foreign);
  }

  private boolean isOwn(long tag) {
    return (tag & ~VERSION_MASK) == prefix;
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
