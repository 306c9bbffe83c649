package sys.storage.harness.bench;

import static java.util.Map.entry;

import java.util.Locale;
import java.util.Map;

/** A figure of the benchmark with a large data set, in the order of its table. */
enum LargeRow {
  LOADING("loading the data", "s"),
  LOADING_CLIENT("CPU time of the client for that", "s"),
  DISK("disk writes of a member", "kB/s"),
  MACHINE_DISK("disk writes of the machine, per member", "kB/s"),
  STEADY_SNAPSHOTS("members that wrote a snapshot meanwhile", ""),
  CYCLE_DISK("disk writes of a member over a snapshot cycle, derived", "kB/s"),
  CPU("CPU time of three members", "% of a core"),
  CLIENT_CPU("CPU time of the client", "% of a core"),
  P50("p50 of a put", "ms"),
  P99("p99 of a put", "ms"),
  SNAPSHOT_P99("p99 of a put during the leader's snapshot", "ms"),
  PAGE("one page of 500 keys", "ms"),
  COUNT("counting the keys", "ms"),
  COMPACTED("members that refuse a read at the load's first revision", ""),
  ANONYMOUS_MEMORY("memory of a member, without mapped files", "MB"),
  MEMORY("memory of a member, with mapped files", "MB"),
  SAVE_WAIT("snapshot save: wait for the first byte", "s"),
  SAVE_TRANSFER("snapshot save: transfer", "s"),
  SAVE_SIZE("snapshot save: size", "MB"),
  SAVE_CPU("snapshot save: CPU time of the member", "s"),
  RESTART("a killed follower serves again", "s"),
  REPLAYED("that follower has replayed its log", "s"),
  SAVED_RESTART("a follower killed just after its snapshot serves again", "s"),
  SAVED_REPLAYED("that follower has replayed this shortest log", "s"),
  LONGEST_RESTART("a follower killed just before its snapshot serves again", "s"),
  LONGEST_REPLAYED("that follower has replayed this longest log", "s"),
  LONGEST_LOG("log that this follower replays", "MB"),
  CYCLE_LOG("cycle: log between two snapshots", "MB"),
  SNAPSHOT_TIME("cycle: duration of the snapshot", "s"),
  SNAPSHOT_DISK("cycle: disk writes during the snapshot", "MB"),
  QUIET_DISK("cycle: disk writes after the snapshot", "kB/s"),
  CYCLE_TIME("cycle: duration at 100 puts a second, derived", "s"),
  SCALE_OUT("3 -> 5", "s"),
  SCALE_OUT_PAUSE("3 -> 5: slowest put", "ms"),
  SCALE_IN("5 -> 3", "s"),
  SCALE_IN_PAUSE("5 -> 3: slowest put", "ms"),
  SCALING_ELECTIONS("3 -> 5 -> 3: elections", ""),
  VERIFIED("3 -> 5 -> 3: keys verified on each member", ""),
  ELECTIONS("elections in the whole run", ""),
  FAILURES("failed requests in the whole run", "");

  final String text;
  final String unit;

  LargeRow(String text, String unit) {
    this.text = text;
    this.unit = unit;
  }

  /** etcd never rewrites all of its data, so its ordinary figures stand in for those of a cycle. */
  LargeRow inEtcd() {
    return Map.ofEntries(
            entry(CYCLE_DISK, DISK),
            entry(SNAPSHOT_P99, P99),
            entry(SAVED_RESTART, RESTART),
            entry(SAVED_REPLAYED, REPLAYED),
            entry(LONGEST_RESTART, RESTART),
            entry(LONGEST_REPLAYED, REPLAYED))
        .getOrDefault(this, this);
  }

  String format(double value) {
    return String.format(
            Locale.ROOT, unit.isEmpty() || value >= 100 ? "%,.0f %s" : "%.1f %s", value, unit)
        .strip();
  }
}
