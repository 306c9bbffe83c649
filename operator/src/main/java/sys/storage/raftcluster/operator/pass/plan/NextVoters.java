package sys.storage.raftcluster.operator.pass.plan;

import static java.util.stream.Collectors.joining;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import sys.storage.raft.core.configuration.MemberId;

/**
 * Computes the voters of the next configuration.
 *
 * <p>New members join together once all of them are ready, because a cluster that grows from 3 to 5
 * gains nothing from 4 voters. A voter whose disk was wiped is swapped for its successor, the new
 * member in the same pod, as soon as the successor is ready. Surplus voters leave regardless of the
 * other members' readiness. An unhealthy member therefore never blocks its own replacement or the
 * removal of another member.
 */
final class NextVoters {

  private NextVoters() {}

  static SortedSet<MemberId> of(Situation situation) {
    SortedSet<MemberId> voters = situation.configuration().voters();
    var next = new TreeSet<MemberId>();
    var joining = new TreeSet<MemberId>();
    boolean allReady = true;
    for (MemberJoinState state : situation.desiredOrdinals()) {
      Optional<MemberId> incumbent =
          Situation.named(voters, situation.desired().names().pod(state.ordinal()));
      switch (state) {
        case MemberJoinState.Voting(int _, MemberId member) -> next.add(member);
        case MemberJoinState.Ready(int _, MemberId member) -> {
          if (incumbent.isPresent()) {
            next.add(member);
          } else {
            joining.add(member);
          }
        }
        case MemberJoinState.CatchingUp _,
            MemberJoinState.Blank _,
            MemberJoinState.Stale _,
            MemberJoinState.Foreign _,
            MemberJoinState.Absent _ -> {
          incumbent.ifPresent(next::add);
          allReady &= incumbent.isPresent();
        }
      }
    }
    if (allReady) {
      next.addAll(joining);
    }
    return next;
  }

  /**
   * A message that lists the ordinals that are not ready; empty if each has a voter or a ready
   * learner.
   */
  static Optional<String> missing(Situation situation) {
    String text =
        situation.desiredOrdinals().stream()
            .<String>mapMulti((state, clause) -> {
              String name = situation.desired().names().pod(state.ordinal());
              switch (state) {
                case MemberJoinState.Voting _, MemberJoinState.Ready _ -> {}
                case MemberJoinState.CatchingUp(int _, MemberId _, boolean active) ->
                    clause.accept(
                        name
                            + (active
                                ? " is catching up"
                                : " is a learner that is not responding"));
                case MemberJoinState.Blank _ -> clause.accept(name + " is not a member yet");
                case MemberJoinState.Stale _ -> clause.accept(name + " holds stale data");
                case MemberJoinState.Foreign _ ->
                    clause.accept(name + " holds data of another cluster");
                case MemberJoinState.Absent(int _, String why) -> clause.accept(name + ": " + why);
              }
            })
            .collect(joining("; "));
    return text.isEmpty() ? Optional.empty() : Optional.of("waiting: " + text);
  }
}
