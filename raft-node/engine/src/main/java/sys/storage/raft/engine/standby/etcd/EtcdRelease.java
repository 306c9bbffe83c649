package sys.storage.raft.engine.standby.etcd;

import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A release of etcd, and the faults that a move must allow for. */
public record EtcdRelease(int major, int minor, int patch) {
  /** A release that cannot be read counts as the oldest. */
  public static final EtcdRelease UNKNOWN = new EtcdRelease(0, 0, 0);

  /** The first release with the fix of https://github.com/etcd-io/etcd/pull/22386. */
  static final EtcdRelease KEEPS_PERMISSIONS = new EtcdRelease(3, 5, 36);

  private static final EtcdRelease COMBINES_ALARMS = new EtcdRelease(3, 6, 0);
  private static final EtcdRelease WITHOUT_V2 = new EtcdRelease(3, 6, 0);
  private static final Pattern NUMBERS = Pattern.compile("(\\d{1,6})\\.(\\d{1,6})\\.(\\d{1,6})");
  private static final Comparator<EtcdRelease> ORDER =
      Comparator.comparingInt(EtcdRelease::major)
          .thenComparingInt(EtcdRelease::minor)
          .thenComparingInt(EtcdRelease::patch);

  /** Reads a version, and ignores a vendor's suffix. */
  public static EtcdRelease parse(String version) {
    Matcher found = NUMBERS.matcher(version);
    return found.lookingAt()
        ? new EtcdRelease(
            Integer.parseInt(found.group(1)),
            Integer.parseInt(found.group(2)),
            Integer.parseInt(found.group(3)))
        : UNKNOWN;
  }

  /** Whether anybody may change users and roles while an alarm is active. */
  public boolean alarmOpensAccounts() {
    return ORDER.compare(this, KEEPS_PERMISSIONS) < 0;
  }

  /** Whether only the latest change of an alarm is in force, although etcd lists all alarms. */
  public boolean obeysOnlyLatestAlarm() {
    return ORDER.compare(this, COMBINES_ALARMS) < 0;
  }

  /** Whether the release can still serve the v2 API, whose keys are separate from those of v3. */
  public boolean mayServeV2() {
    return ORDER.compare(this, WITHOUT_V2) < 0;
  }

  /**
   * Whether log entries without a write can leave a member unable to start:
   * https://github.com/etcd-io/etcd/issues/14382.
   */
  public boolean isHarmedByLoggedReads() {
    return major == 3 && minor == 5 && (patch == 3 || patch == 4);
  }

  @Override
  public String toString() {
    return equals(UNKNOWN) ? "of an unknown release" : major + "." + minor + "." + patch;
  }
}
