package sys.storage.harness.simulation.world.operator;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.workload.Names;

/** The volume claims of one cluster's pods, by ordinal, and the member that uses each claim. */
final class SimulatedClaims {

  private static final long BYTES = 1 << 30;

  private final Names names;
  private final SortedMap<Integer, Claim> byOrdinal = new TreeMap<>();

  private record Claim(String uid, Optional<MemberId> member, boolean terminating) {}

  SimulatedClaims(Names names) {
    this.names = names;
  }

  void create(int ordinal, String uid) {
    byOrdinal.put(ordinal, new Claim(uid, Optional.empty(), false));
  }

  void remove(int ordinal) {
    byOrdinal.remove(ordinal);
  }

  /** Marks a claim for deletion. The claim is removed once no pod uses it. */
  void terminate(int ordinal) {
    byOrdinal.computeIfPresent(
        ordinal, (_, claim) -> new Claim(claim.uid, claim.member, /* terminating= */ true));
  }

  /** Records the member that has started on the claim with this ordinal. */
  void started(int ordinal, MemberId member) {
    byOrdinal.computeIfPresent(
        ordinal, (_, claim) -> new Claim(claim.uid, Optional.of(member), claim.terminating));
  }

  boolean has(int ordinal) {
    return byOrdinal.containsKey(ordinal);
  }

  boolean has(int ordinal, String uid) {
    return find(ordinal).filter(claim -> claim.uid.equals(uid)).isPresent();
  }

  boolean isTerminating(int ordinal) {
    return find(ordinal).filter(Claim::terminating).isPresent();
  }

  boolean isOnItsWayOut(OptionalInt ordinal) {
    return !has(ordinal.orElseThrow()) || isTerminating(ordinal.getAsInt());
  }

  Optional<MemberId> member(int ordinal) {
    return find(ordinal).flatMap(Claim::member);
  }

  private Optional<Claim> find(int ordinal) {
    return Optional.ofNullable(byOrdinal.get(ordinal));
  }

  List<Integer> ordinals() {
    return List.copyOf(byOrdinal.keySet());
  }

  /**
   * The claims as the operator sees them.
   *
   * @param hasPod whether there is a pod of this ordinal
   */
  SortedMap<Integer, ObservedClaim> observed(IntPredicate hasPod) {
    var observed = new TreeMap<Integer, ObservedClaim>();
    byOrdinal.forEach((ordinal, claim) ->
        observed.put(
            ordinal,
            new ObservedClaim(
                names.claim(ordinal),
                ordinal,
                claim.uid,
                "1",
                claim.terminating,
                false,
                BYTES,
                false,
                true,
                true,
                claim.terminating && hasPod.test(ordinal),
                false,
                false)));
    return observed;
  }
}
