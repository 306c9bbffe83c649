package sys.storage.raft.engine.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.RetryableRefusal;

/** Decides how a member reaches its leader. Thread-safe and non-blocking. */
final class RouteFinder {
  static final RetryableRefusal UNREACHABLE =
      new RetryableRefusal(
          RetryableRefusal.Why.NOT_LEADING, "this member has no connection to a leader");

  private final LeaderAccess access;

  /** The last member that did not answer a removed member as the leader. */
  private volatile Optional<MemberId> refusedLast = Optional.empty();

  RouteFinder(LeaderAccess access) {
    this.access = access;
  }

  Route find(MemberView member) {
    CoreStatus status = member.status();
    return switch (status.role()) {
      case LEADER -> new Route.Local(status.term());
      case RETIRED -> amongFormerVoters(member, status);
      case FOLLOWER, PRE_CANDIDATE, CANDIDATE ->
          status.leader().isEmpty() || status.leader().get().equals(member.self())
              ? new Route.Unreachable()
              : to(status.leader().get(), member, status.term());
    };
  }

  private Route to(MemberId leader, MemberView member, long term) {
    return access
        .to(member.clusterId(), leader, term)
        .<Route>map(link -> new Route.Linked(leader, link, term))
        .orElseGet(Route.Unreachable::new);
  }

  /**
   * A removed member still receives requests from the Kubernetes Service for a short time, but no
   * longer learns who leads. Such a member tries the voters that it last knew, in turn.
   */
  private Route amongFormerVoters(MemberView member, CoreStatus status) {
    var voters = new ArrayList<>(status.configuration().voters());
    voters.remove(member.self());
    Collections.rotate(voters, -1 - refusedLast.map(voters::indexOf).orElse(-1));
    // Each of them starts connecting.
    List<Route> routes = voters.stream().map(voter -> to(voter, member, status.term())).toList();
    return routes.stream().filter(Route::isOpen).findFirst().orElseGet(Route.Unreachable::new);
  }

  /** Makes a removed member try the next voter, unless this voter has acted as the leader. */
  void learn(MemberId asked, CommandResult result) {
    if (result instanceof CommandResult.Unknown
        || (result instanceof RetryableRefusal(RetryableRefusal.Why why, String _)
            && (why == RetryableRefusal.Why.NOT_LEADING || why == RetryableRefusal.Why.STOPPING))) {
      refusedLast = Optional.of(asked);
    }
  }
}
