package sys.storage.raft.engine.admin;

import static java.util.function.Predicate.not;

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

  private static final ConfigurationView NO_CONFIGURATION =
      ConfigurationView.of(0, false, Configuration.EMPTY);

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
        .or(() -> node.inactive().map(this::inactive))
        .orElseGet(this::blank);
  }

  /** The status of a member that may not run on its data dates from its last run. */
  private NodeStatus inactive(InactiveData data) {
    Optional<NodeStatus.Copy> copy =
        switch (data.cause()) {
          case InactiveData.Copied(String home, String here) ->
              Optional.of(new NodeStatus.Copy(home, here));
          case InactiveData.Fenced _ -> Optional.empty();
        };
    String state = copy.isPresent() ? NodeStatus.COPY : NodeStatus.FENCED;
    return of(
        state, Optional.of(data.clusterId()), Optional.of(data.status()), Optional.empty(), copy);
  }

  /** Builds the member's status from the given status of its Raft core. */
  public NodeStatus of(RaftMember member, CoreStatus core) {
    String state = core.role() == Role.RETIRED ? NodeStatus.REMOVED : NodeStatus.ACTIVE;
    return of(
        state,
        Optional.of(member.clusterId()),
        Optional.of(core),
        Optional.of(member),
        Optional.empty());
  }

  private NodeStatus blank() {
    return of(
        NodeStatus.BLANK, node.clusterId(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  /**
   * @param core absent while the member is blank
   * @param running absent unless the member takes part in a cluster
   */
  private NodeStatus of(
      String state,
      Optional<UUID> clusterId,
      Optional<CoreStatus> core,
      Optional<RaftMember> running,
      Optional<NodeStatus.Copy> copy) {
    Optional<CoreStatus> live = core.filter(_ -> running.isPresent());
    boolean inactive = core.isPresent() && running.isEmpty();
    int level = running.map(it -> it.state().featureLevel()).orElse(0);
    return new NodeStatus(
        Member.of(node.self()),
        state,
        clusterId,
        live.map(this::role).orElse(state),
        core.map(CoreStatus::term).orElse(0L),
        live.flatMap(CoreStatus::leader).map(Member::of),
        core.map(MemberStatusBuilder::configuration).orElse(NO_CONFIGURATION),
        core.map(CoreStatus::operatorEpoch).orElse(0L),
        core.map(CoreStatus::commitIndex).orElse(0L),
        core.map(CoreStatus::appliedIndex).orElse(0L),
        core.map(CoreStatus::durableIndex).orElse(0L),
        core.map(CoreStatus::lastIndex).orElse(0L),
        core.map(CoreStatus::lastTerm).orElse(0L),
        core.map(CoreStatus::snapshotIndex).orElse(0L),
        running.map(it -> it.state().revision()).orElse(0L),
        live.map(it -> it.peers().stream().map(peer -> peer(it, peer)).toList()).orElse(List.of()),
        safetyMode.text(),
        running.isPresent() ? violations.all() : List.of(),
        Optional.of(new NodeStatus.FeatureLevel(level, FeatureLevel.HIGHEST)),
        running.flatMap(RaftMember::full),
        tls.get(),
        copy,
        inactive
            ? Optional.empty()
            : Optional.of(standby.get()).filter(not(StandbyStatus.ORDINARY::equals)),
        running.flatMap(_ -> archive.get()),
        portProblem.get(),
        fileProblem.get(),
        limitProblem.get(),
        live.map(MemberStatusBuilder::transfers).filter(not(List::isEmpty)),
        running.map(it -> it.state().memoryBytes()),
        auth.get());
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

  private static List<TransferStatus> transfers(CoreStatus core) {
    return core.peers().stream().flatMap(it -> transfer(it).stream()).toList();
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
