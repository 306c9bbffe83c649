package sys.storage.raft.engine.admin;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import sys.storage.raft.client.ConfigurationView;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.TransferStatus;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.SafetyMode;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.member.InactiveData;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.member.SafetyViolations;

/** Builds a member's status as the admin API returns it. Thread-safe. */
public final class MemberStatusBuilder {

  private final RaftNode node;
  private final SafetyMode safetyMode;
  private final SafetyViolations violations;
  private final Supplier<Optional<NodeStatus.Tls>> tls;
  private final Supplier<StandbyStatus> standby;
  private final Supplier<Optional<NodeStatus.Archive>> archive;
  private final Supplier<Optional<NodeStatus.Auth>> auth;
  private final Supplier<Optional<String>> portProblem;
  private final Supplier<Optional<String>> fileProblem;
  private final Supplier<Optional<String>> limitProblem;

  /**
   * Creates the builder.
   *
   * @param tls supplies the member's current TLS status
   */
  public MemberStatusBuilder(
      RaftNode node,
      SafetyMode safetyMode,
      SafetyViolations violations,
      Supplier<Optional<NodeStatus.Tls>> tls,
      Supplier<StandbyStatus> standby,
      Supplier<Optional<NodeStatus.Archive>> archive,
      Supplier<Optional<NodeStatus.Auth>> auth,
      Supplier<Optional<String>> portProblem,
      Supplier<Optional<String>> fileProblem,
      Supplier<Optional<String>> limitProblem) {
    this.node = node;
    this.safetyMode = safetyMode;
    this.violations = violations;
    this.tls = tls;
    this.standby = standby;
    this.archive = archive;
    this.auth = auth;
    this.portProblem = portProblem;
    this.fileProblem = fileProblem;
    this.limitProblem = limitProblem;
  }

  /** Returns the status, which may be a few milliseconds old. */
  public NodeStatus status() {
    return node.member()
        .map(member -> of(member, member.status()))
        .orElseGet(() ->
            withProblems(
                node.inactive().map(this::inactive).orElseGet(() -> blank(node.clusterId()))));
  }

  private NodeStatus withProblems(NodeStatus status) {
    return status
        .withAuth(auth.get())
        .withProblems(portProblem.get(), fileProblem.get())
        .withLimitProblem(limitProblem.get());
  }

  /**
   * Returns the status of a member that may not run on its data. The status dates from the member's
   * last run, and lists no leader or peers.
   */
  private NodeStatus inactive(InactiveData data) {
    return switch (data.cause()) {
      case InactiveData.Copied(String home, String here) ->
          inactive(data, NodeStatus.COPY, Optional.of(new NodeStatus.Copy(home, here)));
      case InactiveData.Fenced _ -> inactive(data, NodeStatus.FENCED, Optional.empty());
    };
  }

  private NodeStatus inactive(InactiveData data, String state, Optional<NodeStatus.Copy> copy) {
    CoreStatus core = data.status();
    return new NodeStatus(
        Member.of(node.self()),
        state,
        Optional.of(data.clusterId()),
        state,
        core.term(),
        Optional.empty(),
        configuration(core),
        core.operatorEpoch(),
        core.commitIndex(),
        core.appliedIndex(),
        core.durableIndex(),
        core.lastIndex(),
        core.lastTerm(),
        core.snapshotIndex(),
        0,
        List.of(),
        safetyMode.text(),
        List.of(),
        Optional.of(new NodeStatus.FeatureLevel(0, FeatureLevel.HIGHEST)),
        Optional.empty(),
        tls.get(),
        copy,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Builds the member's status from the given status of its Raft core. */
  public NodeStatus of(RaftMember member, CoreStatus core) {
    boolean removed = core.role() == Role.RETIRED;
    NodeStatus status =
        new NodeStatus(
                Member.of(node.self()),
                removed ? NodeStatus.REMOVED : NodeStatus.ACTIVE,
                Optional.of(member.clusterId()),
                role(core),
                core.term(),
                core.leader().map(Member::of),
                configuration(core),
                core.operatorEpoch(),
                core.commitIndex(),
                core.appliedIndex(),
                core.durableIndex(),
                core.lastIndex(),
                core.lastTerm(),
                core.snapshotIndex(),
                member.state().revision(),
                core.peers().stream().map(peer -> peer(core, peer)).toList(),
                safetyMode.text(),
                violations.all(),
                Optional.of(
                    new NodeStatus.FeatureLevel(
                        member.state().featureLevel(), FeatureLevel.HIGHEST)),
                member.full(),
                tls.get(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty())
            .withStateBytes(member.state().memoryBytes())
            .withTransfers(core.peers().stream().flatMap(it -> transfer(it).stream()).toList())
            .with(standby.get());
    return withProblems(archive.get().map(status::with).orElse(status));
  }

  private NodeStatus blank(Optional<UUID> clusterId) {
    return new NodeStatus(
            Member.of(node.self()),
            NodeStatus.BLANK,
            clusterId,
            NodeStatus.BLANK,
            0,
            Optional.empty(),
            ConfigurationView.of(0, false, Configuration.EMPTY),
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            List.of(),
            safetyMode.text(),
            List.of(),
            Optional.of(new NodeStatus.FeatureLevel(0, FeatureLevel.HIGHEST)),
            Optional.empty(),
            tls.get(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty())
        .with(standby.get());
  }

  private String role(CoreStatus core) {
    return switch (core.role()) {
      case FOLLOWER -> isLearner(core.configuration(), node.self()) ? "learner" : "follower";
      case PRE_CANDIDATE -> "pre-candidate";
      case CANDIDATE -> "candidate";
      case LEADER -> NodeStatus.LEADER;
      case RETIRED -> NodeStatus.REMOVED;
    };
  }

  private static boolean isLearner(Configuration configuration, MemberId member) {
    return configuration.contains(member) && !configuration.isVoter(member);
  }

  static ConfigurationView configuration(CoreStatus core) {
    return ConfigurationView.of(
        core.configurationIndex(), core.configurationCommitted(), core.configuration());
  }

  static NodeStatus.Peer peer(CoreStatus core, CoreStatus.PeerStatus peer) {
    String replication =
        switch (peer.replication()) {
          case PROBE -> "probe";
          case REPLICATE -> "replicate";
          case SNAPSHOT -> "snapshot";
        };
    return new NodeStatus.Peer(
        Member.of(peer.member()),
        replication,
        peer.matchIndex(),
        Math.max(0, core.lastIndex() - peer.matchIndex()),
        peer.active(),
        peer.caughtUp(),
        peer.nanosSinceContact() < 0
            ? -1
            : TimeUnit.NANOSECONDS.toMillis(peer.nanosSinceContact()));
  }

  private static Optional<TransferStatus> transfer(CoreStatus.PeerStatus peer) {
    return peer.transfer()
        .map(it ->
            new TransferStatus(
                Member.of(peer.member()),
                it.bytes(),
                it.totalBytes(),
                it.bytesPerSecond(),
                it.bytesPerSecond() == 0
                    ? Optional.empty()
                    : Optional.of(Math.ceilDiv(it.totalBytes() - it.bytes(), it.bytesPerSecond())),
                it.attempt()));
  }
}
