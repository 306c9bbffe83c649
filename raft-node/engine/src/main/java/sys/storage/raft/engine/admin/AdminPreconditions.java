package sys.storage.raft.engine.admin;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import sys.storage.raft.client.ConfigurationView;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Refusal;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.member.InactiveData;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.storage.directory.MemberNameValidator;

/** The checks that all admin calls share, and the conversion of refusals into error responses. */
public final class AdminPreconditions {

  private static final long MAX_WAIT_MILLIS = 60_000;

  private final RaftNode node;
  private final Function<MemberId, String> addresses;

  /**
   * Creates the checks for the local member.
   *
   * @param addresses returns the address of a member's admin port, {@code http://host:port}
   */
  AdminPreconditions(RaftNode node, Function<MemberId, String> addresses) {
    this.node = node;
    this.addresses = addresses;
  }

  public RaftNode node() {
    return node;
  }

  /**
   * Returns the running Raft member of this process.
   *
   * @throws ProblemException when the member belongs to no cluster yet, was removed or belongs to
   *     another cluster
   */
  public RaftMember member(UUID clusterId) {
    String name = node.self().name();
    RaftMember member =
        node.member()
            .orElseThrow(() ->
                ProblemException.conflict(
                    Problem.BLANK_NODE,
                    whyNoMember(
                        name
                            + " is blank: bootstrap it, or ask the leader to add it as a"
                            + " learner")));
    checkCluster(member.clusterId(), clusterId);
    if (member.status().role() == Role.RETIRED) {
      throw ProblemException.conflict(
          Problem.REMOVED_NODE,
          name + " was removed from the cluster; it can rejoin only with an empty disk");
    }
    return member;
  }

  /**
   * Explains why this process runs no Raft member: either its data is {@linkplain InactiveData
   * inactive}, or it is blank, which means that it belongs to no cluster yet.
   *
   * @param blank the message to return if the member is blank
   */
  String whyNoMember(String blank) {
    return node.inactive().map(data -> data.text(node.self())).orElse(blank);
  }

  /**
   * Refuses a request that is meant for another cluster.
   *
   * @param own the cluster to which this member's data belongs
   */
  void checkCluster(UUID own, UUID clusterId) {
    if (!own.equals(clusterId)) {
      throw ProblemException.conflict(
          Problem.WRONG_CLUSTER,
          "clusterId is %s, but %s belongs to %s".formatted(clusterId, node.self().name(), own));
    }
  }

  /**
   * Refuses a call from an operator that a newer one has superseded. Calls that append a log entry
   * do not need this check, because the Raft core checks their epoch.
   */
  public void checkEpoch(CoreStatus core, long operatorEpoch) {
    if (operatorEpoch < core.operatorEpoch()) {
      throw refused(new Refusal.StaleOperator(operatorEpoch, core.operatorEpoch()));
    }
  }

  public void checkLeads(CoreStatus core) {
    if (core.role() != Role.LEADER) {
      throw refused(new Refusal.NotLeader(core.leader()));
    }
  }

  /**
   * Adds the member's current status to the result of a call.
   *
   * @param result builds the result from that status
   */
  static <T extends AdminResult> CompletableFuture<AdminResultEnvelope<T>> report(
      RaftMember member, Function<CoreStatus, T> result) {
    return member
        .freshStatus()
        .thenApply(core -> new AdminResultEnvelope<>(result.apply(core), member.clusterId(), core));
  }

  public static MemberId id(Member member) {
    try {
      MemberNameValidator.check(member.name());
      return member.id();
    } catch (IllegalArgumentException e) {
      throw ProblemException.badRequest(String.valueOf(e.getMessage()));
    }
  }

  /** Converts a request's list of voters into a set. Refuses duplicates and an empty list. */
  static SortedSet<MemberId> voters(List<Member> members) {
    var voters = new TreeSet<MemberId>();
    for (Member member : members) {
      MemberId id = id(member);
      if (!voters.add(id)) {
        throw ProblemException.badRequest("voters names %s twice".formatted(id));
      }
    }
    if (voters.isEmpty()) {
      throw ProblemException.badRequest("voters is empty: a cluster needs at least one");
    }
    return voters;
  }

  ProblemException refused(Refusal refusal) {
    return switch (refusal) {
      case Refusal.NotLeader(Optional<MemberId> leader) -> notLeader(refusal.text(), leader);
      case Refusal.LostLeadership _ -> ProblemException.outcomeUnknown(refusal.text());
      case Refusal.Overloaded _ ->
          ProblemException.retryLater(Problem.OVERLOADED, "Overloaded", refusal.text());
      case Refusal.Transferring _ ->
          ProblemException.retryLater(Problem.NOT_YET, "Not yet", refusal.text());
      case Refusal.ConfigurationMismatch mismatch ->
          ProblemException.conflict(
              Problem.CONFIGURATION_CONFLICT, refusal.text(), actual(mismatch));
      case Refusal.StaleOperator(long _, long current) ->
          ProblemException.staleOperator(refusal.text(), current);
      case Refusal.NotYet _ -> ProblemException.conflict(Problem.NOT_YET, refusal.text());
      case Refusal.NotReady _ ->
          ProblemException.conflict(Problem.LEARNER_NOT_READY, refusal.text());
      case Refusal.Illegal _ -> ProblemException.badRequest(refusal.text());
    };
  }

  private ConfigurationView actual(Refusal.ConfigurationMismatch mismatch) {
    boolean committed =
        node.member().stream()
            .map(RaftMember::status)
            .anyMatch(core -> core.commitIndex() >= mismatch.actualIndex());
    return ConfigurationView.of(mismatch.actualIndex(), committed, mismatch.actual());
  }

  private ProblemException notLeader(String text, Optional<MemberId> leader) {
    return leader
        .map(member -> ProblemException.notLeader(text, addresses.apply(member)))
        .orElseGet(() -> ProblemException.noLeader(text));
  }

  CompletableFuture<CoreStatus> leaderStatus(RaftMember member, AdminRequest request) {
    return member
        .freshStatus()
        .thenApply(core -> {
          checkLeads(core);
          checkEpoch(core, request.operatorEpoch());
          return core;
        });
  }

  static Duration patience(long timeoutMillis) {
    if (timeoutMillis < 0 || timeoutMillis > MAX_WAIT_MILLIS) {
      throw ProblemException.badRequest(
          "timeoutMillis %d is outside 0..%d".formatted(timeoutMillis, MAX_WAIT_MILLIS));
    }
    return Duration.ofMillis(timeoutMillis);
  }
}
