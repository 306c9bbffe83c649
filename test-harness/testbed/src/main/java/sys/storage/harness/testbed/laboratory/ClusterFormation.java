package sys.storage.harness.testbed.laboratory;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminApi;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.tools.voters.Steps;
import sys.storage.raft.tools.voters.VoterChange;

/** Forms a cluster from blank members, or resizes one, with the same steps as the operator. */
public final class ClusterFormation {

  static final long EPOCH = 1;

  /** How long one call waits for the learners to catch up before the call is repeated. */
  private static final long CATCH_UP_MILLIS = 5_000;

  private ClusterFormation() {}

  /**
   * Forms the cluster, and blocks until all members are voters.
   *
   * @param members the admin APIs; the member with the lowest name becomes the leader
   * @param limit the time allowed for the learners to catch up
   * @throws LaboratoryException if a step fails
   */
  public static void form(UUID cluster, List<? extends AdminApi> members, Duration limit) {
    SortedMap<String, AdminApi> byName = byName(members);
    reach(
        new VoterChange.Goal(new TreeSet<>(byName.keySet()), Optional.of(cluster), false),
        byName,
        limit);
  }

  /**
   * Makes the members with the lowest names the voters of their cluster, and removes the others.
   *
   * @throws LaboratoryException if a step fails
   */
  public static void resize(List<? extends AdminApi> members, int voters, Duration limit) {
    SortedMap<String, AdminApi> byName = byName(members);
    var names = new TreeSet<>(byName.keySet().stream().limit(voters).toList());
    reach(new VoterChange.Goal(names, Optional.empty(), true), byName, limit);
  }

  private static SortedMap<String, AdminApi> byName(List<? extends AdminApi> members) {
    var byName = new TreeMap<String, AdminApi>();
    members.forEach(member -> byName.put(done(member.status(false)).member().name(), member));
    return byName;
  }

  private static void reach(VoterChange.Goal goal, Map<String, AdminApi> byName, Duration limit) {
    try {
      new VoterChange(goal, name -> Objects.requireNonNull(byName.get(name)), _ -> {})
          .run(Patience.stretched(limit));
    } catch (Steps.Failure e) {
      throw new LaboratoryException(
          "the cluster was not formed from %s: %s".formatted(goal.voters(), e.getMessage()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LaboratoryException("interrupted", e);
    }
  }

  /**
   * Adds learners, and blocks until they have caught up.
   *
   * @param founder the admin API of the leader
   * @param limit the time allowed for the learners to catch up
   * @throws LaboratoryException if a step fails
   */
  public static void addLearners(
      UUID cluster, AdminApi founder, List<Member> learners, Duration limit) {
    for (Member learner : learners) {
      done(
          founder.addLearner(new AdminRequest.AddLearner(cluster, EPOCH, index(founder), learner)));
    }
    Patience patience = Patience.of(limit);
    var catchUp = new AdminRequest.CatchUp(cluster, EPOCH, CATCH_UP_MILLIS);
    while (!done(founder.catchUp(catchUp)).caughtUp()) {
      if (patience.isExhausted()) {
        throw new LaboratoryException("the learners have not caught up within " + patience);
      }
    }
  }

  private static long index(AdminApi leader) {
    return done(leader.status(true)).configuration().index();
  }

  /** Returns the result of an admin call that must succeed. */
  static <T> T done(Answer<T> answer) {
    return switch (answer) {
      case Answer.Ok<T>(T value) -> value;
      case Answer.Refused<T>(Problem problem) ->
          throw new LaboratoryException("a member refused a required step: " + problem.detail());
      case Answer.Unreachable<T>(String reason) ->
          throw new LaboratoryException("a member did not respond to a step: " + reason);
    };
  }
}
