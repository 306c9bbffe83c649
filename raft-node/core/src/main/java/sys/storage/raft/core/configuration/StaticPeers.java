package sys.storage.raft.core.configuration;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A list of voters that overrides the configuration in one node's log, in the mode
 * unsafe-early-vote. Other nodes may have different lists.
 *
 * @param operatorEpoch fencing number of the operator that imposed the list
 */
public record StaticPeers(SortedSet<MemberId> voters, long operatorEpoch) {

  /**
   * @throws IllegalArgumentException when there is no voter
   */
  public StaticPeers {
    if (voters.isEmpty()) {
      throw new IllegalArgumentException("a list of peers needs at least one voter");
    }
    voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
  }
}
