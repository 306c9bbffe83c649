package sys.storage.raft.core.log;

import java.util.Optional;
import sys.storage.raft.core.configuration.MemberId;

/**
 * The state that must survive a crash. It is written as one record, so a crash cannot separate the
 * term from the vote (hashicorp/raft #661).
 *
 * @param term latest term seen, from 0
 * @param vote the candidate that this node voted for in that term
 * @param commit highest index known to be committed; may lag
 */
public record HardState(long term, Optional<MemberId> vote, long commit) {

  public static final HardState INITIAL = new HardState(0, Optional.empty(), 0);
}
