package sys.storage.raftcluster.operator.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import sys.storage.harness.model.Specs;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.RaftClusterSpec;
import sys.storage.raftcluster.operator.pass.observe.AdminClients;

/** The model's Raft on pods and claims that an API server keeps. */
public final class Members {

  private final World world = new World(Specs.replicas(3));
  private final Map<String, FakeClaim> everyClaim = new HashMap<>();

  /**
   * Takes over what there is now, and lets a moment pass.
   *
   * @param claims UIDs by ordinal
   * @param pods UIDs by ordinal, of those that run on such a claim
   * @throws Broken when no majority can have what was acknowledged any more
   */
  public void follow(
      RaftClusterSpec spec, SortedMap<Integer, String> claims, SortedMap<Integer, String> pods) {
    if (!spec.equals(world.spec())) {
      world.specify(spec);
    }
    world.claims.clear();
    claims.forEach((ordinal, uid) -> world.claims.put(ordinal, claim(ordinal, uid)));
    world.pods.values().removeIf(pod -> !pod.uid.equals(pods.get(pod.ordinal)));
    pods.forEach((ordinal, uid) -> {
      FakePod pod = world.pods.computeIfAbsent(ordinal, it -> new FakePod(it, uid, 1, world.now));
      pod.up = true;
    });
    world.raft.tick();
    world.rules.disksStay();
  }

  /**
   * Nodes with a certificate have read their files again.
   *
   * @param modes what each of them speaks, by ordinal
   */
  public void speak(SortedMap<Integer, String> modes) {
    world.tls.clear();
    world.tls.putAll(modes);
  }

  private FakeClaim claim(int ordinal, String uid) {
    return everyClaim.computeIfAbsent(uid, it -> world.newClaim(ordinal, it));
  }

  /** Whether the pod's readiness probe succeeds. */
  public boolean serves(int ordinal) {
    return world.claims.containsKey(ordinal) && world.isServing(world.claim(ordinal).member);
  }

  /** Whether the others could do without the disk of this ordinal. */
  public boolean canSpare(int ordinal) {
    return world.claims.containsKey(ordinal)
        && !world.isJoint()
        && world.isSpare(world.claim(ordinal));
  }

  /** Sets the size of the data. */
  public void store(long bytes) {
    world.storage.dataBytes = Optional.of(bytes);
  }

  public StandbyModel standby() {
    return world.standby;
  }

  /** Names of the voters, in order. */
  public List<String> voters() {
    return world.raft.configuration.voters().stream().map(MemberId::name).toList();
  }

  /**
   * The admin API of each pod.
   *
   * @param nameAt the pod's name by its address
   */
  public AdminClients nodes(UnaryOperator<String> nameAt) {
    return address ->
        new ModelNode(world, world.names.ordinal(nameAt.apply(address)).orElseThrow());
  }

  @Override
  public String toString() {
    return world.toString();
  }
}
