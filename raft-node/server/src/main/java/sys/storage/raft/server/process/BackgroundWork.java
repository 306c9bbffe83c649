package sys.storage.raft.server.process;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import sys.storage.raft.client.admin.RootPassword;
import sys.storage.raft.core.SafetyMode;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.admin.ClusterAlarms;
import sys.storage.raft.engine.admin.SelfCheck;
import sys.storage.raft.engine.admin.SplitRestoreDetector;
import sys.storage.raft.engine.admin.StateDivergenceDetector;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.member.SnapshotScrubber;
import sys.storage.raft.engine.resources.periodic.PeriodicCheck;
import sys.storage.raft.server.admin.adminapi.PeerAdminClient;
import sys.storage.raft.server.admin.adminapi.RootPasswordKeeper;
import sys.storage.raft.server.admin.usage.Holdings;
import sys.storage.raft.server.http.StartupGate;
import sys.storage.raft.server.process.telemetry.UnsafeModeWarningLogger;

/** What a member does without a request: its checks, and the link of a standby to its primary. */
final class BackgroundWork implements AutoCloseable {

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  private final Engine engine;
  private final CatchUp catchUp;
  private final ClusterAlarms alarms;
  private final List<PeriodicCheck> checks;
  private final Optional<PeriodicCheck> rootPasswordCheck;
  private final UnsafeModeWarningLogger warning;
  private volatile Peers peers = new Peers(Configuration.EMPTY, List.of(), List.of());

  /**
   * @param voters the other voters, if this member is one itself
   */
  private record Peers(Configuration configuration, List<MemberId> all, List<MemberId> voters) {}

  /** Starts the work. The engine must be running. */
  BackgroundWork(
      Engine engine,
      SplitRestoreDetector split,
      Holdings holdings,
      Optional<RootPassword> rootPassword,
      BooleanSupplier rehearsing) {
    this.engine = engine;
    RaftNode node = engine.node;
    MemberOptions options = engine.options;
    PeerAdminClient reports = engine.reports;
    alarms = new ClusterAlarms(node, reports, split);
    catchUp = CatchUp.start(engine.store, options.core().electionTimeoutNanos(), rehearsing);
    catchUp.gate().whenOpen(engine::startTimeline);
    engine.standby.start();
    engine.levels.start();
    var divergence = new StateDivergenceDetector(node, reports, engine.violations);
    var scrubber = new SnapshotScrubber(node);
    var self = new SelfCheck(node, alarms, split);
    // The unsafe modes exist to show their wrong answers.
    boolean safe = options.safetyMode() == SafetyMode.SAFE;
    Duration rarely = options.stateComparisonInterval();
    checks =
        List.of(
            PeriodicCheck.whenDue("state-comparison", rarely, divergence::isDue, divergence::check),
            PeriodicCheck.whenDue("snapshot-scrubber", rarely, scrubber::isDue, scrubber::check),
            PeriodicCheck.whenDue(
                "advertised-urls",
                CHECK_INTERVAL,
                engine.addresses::needsPeers,
                () -> engine.addresses.askPeers(reports)),
            PeriodicCheck.whenDue(
                "clocks-and-tokens",
                CHECK_INTERVAL,
                () -> engine.clocks.isDue(peers().all()),
                () -> engine.tokenUses.ask(engine.clocks.measure(peers().all()))),
            PeriodicCheck.whenDue(
                "split-restore", CHECK_INTERVAL, split::isDue, self::askFormerPeers),
            PeriodicCheck.whenDue(
                "self-check", rarely, () -> safe && self.isComparisonDue(), self::compare),
            PeriodicCheck.whenDue(
                "step-aside",
                CHECK_INTERVAL,
                () -> node.distrust().isPresent(),
                () -> LeadershipHandover.run(node)),
            PeriodicCheck.every(CHECK_INTERVAL, this::keepLinks),
            PeriodicCheck.every(rarely, holdings::warn));
    rootPasswordCheck =
        rootPassword
            .map(it -> new RootPasswordKeeper(it, engine.root, engine.standby.cluster()))
            .map(it -> PeriodicCheck.whenDue("root-password", CHECK_INTERVAL, it::isDue, it::set));
    warning = UnsafeModeWarningLogger.start(options.safetyMode());
  }

  StartupGate gate() {
    return catchUp.gate();
  }

  /** Followers exchange no messages, but an election must not wait for their TLS handshakes. */
  private void keepLinks() {
    for (MemberId voter : peers().voters()) {
      engine.transport.keepLink(engine.node.clusterId().orElseThrow(), voter);
    }
  }

  private Peers peers() {
    Configuration now =
        engine.node.view().map(it -> it.status().configuration()).orElse(Configuration.EMPTY);
    Peers known = peers;
    if (!known.configuration().equals(now)) {
      MemberId self = engine.node.self();
      List<MemberId> others = now.members().stream().filter(it -> !it.equals(self)).toList();
      List<MemberId> voters = others.stream().filter(now::isVoter).toList();
      known = new Peers(now, others, now.isVoter(self) ? voters : List.of());
      peers = known;
    }
    return known;
  }

  ClusterAlarms alarms() {
    return alarms;
  }

  @Override
  public void close() {
    catchUp.close();
    engine.levels.close();
    checks.forEach(PeriodicCheck::close);
    rootPasswordCheck.ifPresent(PeriodicCheck::close);
    engine.standby.close();
    warning.close();
  }
}
