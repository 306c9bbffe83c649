package sys.storage.raftcluster.operator.pass.plan;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;

/**
 * Computes which voters a cluster can spare. Every removal, restart and eviction that the operator
 * allows relies on this class.
 *
 * <p>The invariant: in <em>each</em> active configuration, the remaining healthy voters are a
 * majority of <em>all</em> its voters. During a joint configuration, both the old and the new
 * voters form an active configuration. Unhealthy voters count towards the size, but never towards
 * the majority.
 */
public final class QuorumArithmetic {

  /** A cluster with this many voters or fewer loses its majority when one voter fails. */
  static final int FEW = 2;

  private QuorumArithmetic() {}

  public static int majority(int voters) {
    return voters / 2 + 1;
  }

  /** Whether the healthy members among the voters are a majority of them. */
  public static boolean holds(Collection<MemberId> voters, Set<MemberId> healthy) {
    return voters.stream().filter(healthy::contains).count() >= majority(voters.size());
  }

  /** Whether the healthy members are a majority of each active configuration. */
  public static boolean holds(Configuration configuration, Set<MemberId> healthy) {
    return active(configuration).allMatch(voters -> holds(voters, healthy));
  }

  /**
   * Whether a voter's pod may be restarted.
   *
   * <p>An unhealthy voter passes this check, because a restart may fix it. The quorum may still
   * depend on such a voter, which {@link MajorityGuard} checks. A healthy voter may be restarted
   * only if all other voters are healthy, which shows that the previously restarted pod has
   * rejoined. The other voters must also form a majority of each active configuration.
   *
   * <p>With one or two voters, any restart pauses writes. Such a cluster could otherwise never be
   * updated, so its voters may still be restarted, one at a time.
   */
  public static boolean mayRestart(
      Configuration configuration, Set<MemberId> healthy, MemberId member) {
    if (!configuration.isVoter(member) || !healthy.contains(member)) {
      return true;
    }
    var others = new HashSet<>(healthy);
    others.remove(member);
    return active(configuration)
        .allMatch(voters ->
            healthy.containsAll(voters) && (voters.size() <= FEW || holds(voters, others)));
  }

  /**
   * How many healthy voters may fail before writes stop: the minimum over the active
   * configurations.
   */
  public static int tolerance(Configuration configuration, Set<MemberId> healthy) {
    return active(configuration)
        .mapToInt(voters ->
            (int) voters.stream().filter(healthy::contains).count() - majority(voters.size()))
        .map(spare -> Math.max(0, spare))
        .min()
        .orElse(0);
  }

  /**
   * How many pods may be evicted at once: {@code min over the active configurations of
   * floor((voters - 1) / 2)}.
   *
   * <p>Each unnoticed voter reduces the result by one. Such a voter is unavailable, but its pod is
   * ready.
   *
   * <p>Each voter that is being swapped for a new member in the same pod reduces the result by one.
   * The old configuration has already lost that voter, but Kubernetes cannot tell, because the pod
   * is ready.
   *
   * <p>With one or two voters, the formula gives zero, which would block every drain forever. One
   * eviction is therefore allowed unless the configuration is joint. Writes pause until the pod is
   * back, and its disk is kept.
   */
  public static int maxUnavailable(Configuration configuration, Set<MemberId> unnoticed) {
    if (!configuration.isJoint() && configuration.voters().size() <= FEW) {
      return unnoticed.isEmpty() ? 1 : 0;
    }
    return active(configuration)
        .mapToInt(voters ->
            maxUnavailable(voters.size())
                - (int)
                    voters.stream()
                        .filter(
                            voter -> unnoticed.contains(voter) || succeeded(configuration, voter))
                        .count())
        .map(allowed -> Math.max(0, allowed))
        .min()
        .orElse(0);
  }

  private static boolean succeeded(Configuration configuration, MemberId voter) {
    return !configuration.voters().contains(voter)
        && configuration.voters().stream()
            .anyMatch(successor -> successor.name().equals(voter.name()));
  }

  public static int maxUnavailable(int voters) {
    return Math.max(0, (voters - 1) / 2);
  }

  static Stream<SortedSet<MemberId>> active(Configuration configuration) {
    return Stream.of(configuration.voters(), configuration.outgoing())
        .filter(voters -> !voters.isEmpty());
  }
}
