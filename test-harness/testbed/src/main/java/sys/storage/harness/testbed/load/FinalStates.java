package sys.storage.harness.testbed.load;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import sys.storage.harness.testbed.check.FinalState;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.cluster.StepFailed;

/**
 * The state of the store after the last operation, and the state of each member.
 *
 * @param reference the result of a linearizable read
 * @param members the result of a local read at each member, by member name
 */
public record FinalStates(FinalState reference, SortedMap<String, FinalState> members) {

  private static final Duration CONVERGENCE_LIMIT = Duration.ofSeconds(15);

  /**
   * Reads the reference, and then reads each member once all have applied the same revision.
   *
   * @param keys the number of keys that were used
   * @throws StepFailed if a member does not reach that revision in time
   * @throws UnreadableStateException if a read fails
   */
  public static FinalStates read(Cluster cluster, Members members, int keys) {
    FinalState reference = StateReader.ofCluster(members.access(), members.apiAddresses());
    var states = new TreeMap<String, FinalState>();
    for (MemberView member : converged(cluster, members, reference.revision())) {
      members
          .apiAddress(member)
          .ifPresent(address ->
              states.put(
                  member.name(),
                  StateReader.ofMember(members.access(), address, keys, reference.revision())));
    }
    return new FinalStates(reference, states);
  }

  private static List<MemberView> converged(Cluster cluster, Members members, long revision) {
    return Await.value(
        "all members at revision " + revision,
        CONVERGENCE_LIMIT,
        () -> {
          List<MemberView> now = members.observe();
          boolean same =
              now.size() == cluster.resource().orElseThrow().getSpec().replicas()
                  && now.stream().allMatch(member -> member.revision() == revision);
          return same ? Optional.of(now) : Optional.empty();
        },
        () -> "they are at " + members.observe().stream().map(MemberView::describe).toList());
  }
}
