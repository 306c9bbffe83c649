package sys.storage.raft.engine.store;

import sys.storage.raft.core.configuration.MemberId;

/** How a member can reach its leader; see {@link Store#route}. */
public sealed interface Route {

  /** This member is the leader. */
  record Local(long term) implements Route {}

  /** The store sends the request to the leader's peer port. */
  record Linked(MemberId leader, LeaderAccess.Link link, long term) implements Route {}

  /** No leader is known, or there is no link to the leader yet. */
  record Unreachable() implements Route {}

  /** Whether the store can carry out the request now. */
  default boolean isOpen() {
    return this instanceof Local || this instanceof Linked;
  }
}
