package sys.storage.raft.engine.admin;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.resources.periodic.PeriodicCheck;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.settings.ClusterSecret;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;

/**
 * Raises the cluster's feature level, so that a rolling update to a new release completes
 * automatically. The leader raises the level when every member, including learners, reports in its
 * status that it supports the new level. The level is not raised while any member fails to answer,
 * because that member may run the previous release. {@link FeatureLevel#LOWEST} needs no consent.
 *
 * <p>The leader also writes its own history limits to the log. All members apply these limits. It
 * also gives the cluster its {@link ClusterSecret}.
 */
public final class FeatureLevelUpgrader implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(FeatureLevelUpgrader.class);

  /**
   * Checks are this many times more frequent while the level can still rise. A new cluster
   * therefore reaches the highest level quickly.
   */
  private static final int HASTE = 5;

  private final RaftNode node;
  private final ReadableState state;
  private final HistoryLimits limits;
  private final PeerReports reports;
  private final Duration interval;
  private volatile Optional<PeriodicCheck> check = Optional.empty();
  private long looks;
  private String waitsFor = "";

  /**
   * Creates the background check without starting it.
   *
   * @param limits the history limits configured on this member
   * @param interval the time between two checks of the members
   */
  public FeatureLevelUpgrader(
      RaftNode node,
      ReadableState state,
      HistoryLimits limits,
      PeerReports reports,
      Duration interval) {
    this.node = node;
    this.state = state;
    this.limits = limits;
    this.reports = reports;
    this.interval = interval;
  }

  /** Starts the periodic checks, which run until {@link #close}. */
  public void start() {
    check =
        Optional.of(
            PeriodicCheck.whenDue(
                "feature-levels", interval.dividedBy(HASTE), this::isDue, this::run));
  }

  /**
   * Adds a check as soon as a leader is known, because a new cluster's first writes wait for it.
   */
  public void checkAfterFirstElection() {
    node.whenRunning(member -> {
      var _ =
          member
              .awaitStatus(it -> it.leader().isPresent(), interval)
              .thenRun(() -> check.ifPresent(PeriodicCheck::lookNow));
    });
  }

  private boolean isDue() {
    if (node.member().filter(it -> it.status().role() == Role.LEADER).isEmpty()) {
      return false;
    }
    return state.featureLevel() < FeatureLevel.HIGHEST || ++looks % HASTE == 0;
  }

  private void run() throws InterruptedException {
    Optional<RaftMember> member = node.member();
    if (member.isPresent()) {
      raise(member.get());
    }
  }

  private void raise(RaftMember member) throws InterruptedException {
    int present = state.featureLevel();
    int next = FeatureLevel.HIGHEST;
    CoreStatus core = member.status();
    if (core.role() != Role.LEADER) {
      return;
    }
    // A standby takes the level and the limits from the log of its primary, but not the secret.
    if (!state.lineage().standing().acceptsWrites()) {
      if (!state.secret().exists()) {
        propose(member, FeatureLevel.CLUSTER_SECRET.number());
      }
      return;
    }
    if (present == next && !state.secret().exists()) {
      propose(member, next);
      return;
    }
    if (present == next) {
      keepLimits(member);
      return;
    }
    if (present < FeatureLevel.LOWEST && core.configuration().members().size() > 1) {
      propose(member, FeatureLevel.LOWEST);
      return;
    }
    for (MemberId peer : core.configuration().members()) {
      int known = peer.equals(member.self()) ? next : highestLevel(member, peer);
      if (known <= present) {
        waitFor(peer, next);
        return;
      }
      next = Math.min(next, known);
    }
    log.info("all members support feature level {}: it is now enabled", next);
    // If a change of leader loses this entry, the next leader proposes the level again.
    propose(member, next);
  }

  private void propose(RaftMember member, int level) {

    var _ =
        member.changeRules(
            new ReplicatedSettings(level, limits)
                .with(state.secret().exists() ? ClusterSecret.NONE : ClusterSecret.random()));
  }

  /** Whether every member says that it supports a level. Blocks while it asks them. */
  public boolean areSupported(int level) throws InterruptedException {
    RaftMember member = node.member().orElseThrow();
    for (MemberId peer : member.status().configuration().members()) {
      int known = peer.equals(member.self()) ? FeatureLevel.HIGHEST : highestLevel(member, peer);
      if (known < level) {
        return false;
      }
    }
    return true;
  }

  /**
   * Replicates this leader's history limits if the cluster uses other limits. That happens after
   * the settings change, or when the leader changes while new settings are rolled out.
   */
  private void keepLimits(RaftMember member) {
    if (!state.historyLimits().equals(limits)) {
      log.info(
          "all members now keep {} revisions, as configured on this leader",
          limits.historyRevisions());
      var _ = member.changeRules(new ReplicatedSettings(state.featureLevel(), limits));
    }
  }

  private void waitFor(MemberId peer, int level) {
    if (!waitsFor.equals(peer.name())) {
      waitsFor = peer.name();
      log.info(
          "feature level {} cannot be enabled yet: {} does not answer or runs an older release",
          level,
          waitsFor);
    }
  }

  /** Returns the highest level that a peer supports; 0 if the expected peer does not answer. */
  private int highestLevel(RaftMember member, MemberId peer) throws InterruptedException {
    try {
      NodeStatus status = reports.read(peer, "/admin/status", NodeStatus.class);
      boolean meant =
          status.member().equals(Member.of(peer))
              && status.clusterId().equals(Optional.of(member.clusterId()));
      return meant ? status.featureLevel().map(NodeStatus.FeatureLevel::highest).orElse(0) : 0;
    } catch (IOException e) {
      log.debug("no status from {}: {}", peer.name(), e.toString());
      return 0;
    }
  }

  @Override
  public void close() {
    check.ifPresent(PeriodicCheck::close);
  }
}
