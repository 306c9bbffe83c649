package sys.storage.raft.server.process.telemetry;

import java.util.Locale;
import java.util.SortedSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.Notice;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;

/** Logs the notices of the Raft core, with one line for each event that matters in operation. */
public final class RaftNoticeLogger {

  private static final Logger log = LoggerFactory.getLogger(RaftNoticeLogger.class);

  /** Logs at most one refused message per second, because a misdirected peer sends many. */
  private static final long REFUSED_INTERVAL_NANOS = 1_000_000_000;

  private long refusedNanos = System.nanoTime() - REFUSED_INTERVAL_NANOS;

  /** Logs a notice. Must be called on the core's event loop. */
  public void write(Notice notice) {
    switch (notice) {
      case Notice.RoleChanged _,
          Notice.LeaderChanged _,
          Notice.ConfigurationChanged _,
          Notice.ConfigurationCommitted _,
          Notice.LogTruncated _,
          Notice.SnapshotSendStarted _,
          Notice.SnapshotInstalled _,
          Notice.Retired _ ->
          log.info("{}", words(notice));
      case Notice.ElectionStarted _ -> log.atDebug().log(() -> words(notice));
      case Notice.SlowLeaderHandsOver _ -> log.warn("{}", words(notice));
      case Notice.MessageRefused _ -> {
        long now = System.nanoTime();
        if (now - refusedNanos >= REFUSED_INTERVAL_NANOS) {
          refusedNanos = now;
          log.warn("{}", words(notice));
        }
      }
      case Notice.Violation _ -> {} // Telemetry reports it with all other violations.
    }
  }

  /** Returns a human-readable description of a notice. */
  public static String words(Notice notice) {
    return switch (notice) {
      case Notice.RoleChanged changed ->
          "%s -> %s in term %d"
              .formatted(
                  changed.from().name().toLowerCase(Locale.ROOT),
                  changed.to().name().toLowerCase(Locale.ROOT),
                  changed.term());
      case Notice.LeaderChanged changed ->
          "leader of term %d: %s"
              .formatted(changed.term(), changed.leader().map(MemberId::name).orElse("none"));
      case Notice.ElectionStarted started ->
          "%s of term %d".formatted(started.preVote() ? "pre-vote" : "election", started.term());
      case Notice.SlowLeaderHandsOver(MemberId successor) ->
          "this leader's disk is much slower than the others': transferring leadership to %s. Check the volume"
              .formatted(successor.name());
      case Notice.ConfigurationChanged changed ->
          "configuration %d takes effect: %s"
              .formatted(changed.index(), describe(changed.configuration()));
      case Notice.ConfigurationCommitted committed ->
          "configuration %d is committed: %s"
              .formatted(committed.index(), describe(committed.configuration()));
      case Notice.LogTruncated truncated ->
          "uncommitted entries %d to %d truncated"
              .formatted(truncated.fromIndex(), truncated.lastIndexBefore());
      case Notice.SnapshotSendStarted started ->
          "sending the snapshot at index %d to %s"
              .formatted(started.snapshotIndex(), started.peer().name());
      case Notice.SnapshotInstalled installed ->
          "snapshot at index %d installed".formatted(installed.snapshotIndex());
      case Notice.MessageRefused refused -> "message refused: " + refused.reason();
      case Notice.Violation violation -> violation.text();
      case Notice.Retired retired ->
          "removed from the cluster by configuration %d: this member no longer sends messages"
              .formatted(retired.configurationIndex());
    };
  }

  private static String describe(Configuration configuration) {
    return "voters %s%s%s"
        .formatted(
            names(configuration.voters()),
            configuration.isJoint() ? ", outgoing " + names(configuration.outgoing()) : "",
            configuration.learners().isEmpty()
                ? ""
                : ", learners " + names(configuration.learners()));
  }

  private static String names(SortedSet<MemberId> members) {
    return members.stream().map(MemberId::name).collect(Collectors.joining(",", "[", "]"));
  }
}
