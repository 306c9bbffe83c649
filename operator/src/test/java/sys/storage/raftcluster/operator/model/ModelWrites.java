package sys.storage.raftcluster.operator.model;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.api.ReconfigStep;
import sys.storage.raftcluster.operator.pass.act.KubernetesWrites;
import sys.storage.raftcluster.operator.pass.report.ClusterEvent;
import sys.storage.raftcluster.operator.workload.DesiredObjects;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/** What the operator writes, with the rules that it must keep. */
public final class ModelWrites implements KubernetesWrites {

  private final World world;
  private final List<ReconfigStep> shownSteps = new ArrayList<>();
  private final List<ClusterEvent> notices = new ArrayList<>();
  private final Set<String> retainedVolumes = new HashSet<>();
  private int count;

  ModelWrites(World world) {
    this.world = world;
  }

  /** How many there were. */
  public int count() {
    return count;
  }

  /** What the status has shown, each step once in a row. */
  public List<ReconfigStep> shownSteps() {
    return shownSteps;
  }

  public List<ClusterEvent> notices() {
    return notices;
  }

  @Override
  public RaftCluster writeStatus(RaftCluster read, RaftClusterStatus status) {
    world.resource.requireCurrent(read);
    count++;
    world.rules.statusIsWritten(status);
    world.resource.report(status);
    if (shownSteps.isEmpty() || shownSteps.getLast() != status.currentReconfigStep()) {
      shownSteps.add(status.currentReconfigStep());
    }
    return world.resource.read();
  }

  @Override
  public void annotate(RaftCluster read, Map<String, Optional<String>> changes) {
    world.rules.pausedIsLeftAlone("annotate " + changes.keySet());
    world.resource.requireCurrent(read);
    count++;
    changes.forEach(world.resource::annotate);
  }

  @Override
  public void apply(
      RaftCluster owner,
      ManagedObject managedObject,
      int wantedReplicas,
      DisruptionBudget wantedBudget,
      Optional<String> read) {
    world.rules.pausedIsLeftAlone("apply " + managedObject);
    requireCurrent(read, world.pieces.version(managedObject));
    count++;
    switch (managedObject) {
      case ADMIN_SECRET, ROOT_SECRET, PEER_SERVICE, READ_SERVICE, READ_REPLICAS ->
          world.pieces.serviceIsWritten(managedObject);
      case CLIENT_SERVICE ->
          world.pieces.clientServiceIsWritten(
              (Service)
                  new DesiredObjects(owner, Optional.empty())
                      .build(managedObject, wantedReplicas, wantedBudget));
      case DISRUPTION_BUDGET -> {
        world.pieces.budgetIsWritten(wantedBudget);
        world.rules.budgetIsWritten();
      }
      case STATEFUL_SET -> {
        world.rules.membersKeepTheirPods(world.pieces.replicas(), wantedReplicas);
        world.storage.statefulSetIsWritten(owner);
        world.pieces.statefulSetIsWritten(wantedReplicas, owner.getMetadata().getGeneration());
      }
    }
  }

  @Override
  public void deletePod(RaftCluster owner, String name, String uid, Optional<String> keptClaim) {
    world.rules.pausedIsLeftAlone("delete " + name);
    keptClaim.ifPresent(this::requireStays);
    world.storage.podIsDeleted(uid);
    stop(uid, world::delete);
  }

  @Override
  public void forceDeletePod(RaftCluster owner, String name, String uid) {
    world.rules.pausedIsLeftAlone("delete " + name);
    stop(
        uid,
        pod -> {
          world.met(Rare.FORCE_DELETED);
          world.rules.disksHaveOneProcess(pod);
          world.pods.remove(pod.ordinal);
        });
  }

  private void stop(String uid, Consumer<FakePod> deletion) {
    count++;
    for (FakePod pod : List.copyOf(world.pods.values())) {
      if (pod.uid.equals(uid)) {
        if (world.raft.voters().contains(world.claim(pod.ordinal).member)) {
          world.met(Rare.RESTARTED);
          pod.stoppedAsPlanned = true;
        }
        world.rules.restarts(pod);
        deletion.accept(pod);
      }
    }
  }

  @Override
  public void deleteClaim(RaftCluster owner, String name, String uid) {
    world.rules.pausedIsLeftAlone("delete " + name);
    world.rules.claimsGoByUid(name, uid);
    if (!retainedVolumes.contains(FakeClaim.volume(uid))) {
      world.rules.retainedClaimsStay(name);
      world.claims.values().stream()
          .filter(claim -> claim.uid.equals(uid))
          .forEach(world.rules::lastCopiesStay);
    }
    count++;
    for (FakeClaim claim : world.claims.values()) {
      if (claim.uid.equals(uid)) {
        world.rules.membersKeepTheirClaims(claim);
        claim.terminate();
      }
    }
  }

  @Override
  public void retainVolume(RaftCluster owner, String volume) {
    world.rules.pausedIsLeftAlone("retain " + volume);
    world.met(Rare.VOLUME_RETAINED);
    count++;
    retainedVolumes.add(volume);
  }

  @Override
  public void growClaim(RaftCluster owner, String name, String read, long bytes) {
    world.rules.pausedIsLeftAlone("grow " + name);
    FakeClaim claim = world.claims.get(world.names.ordinalOfClaim(name).orElseThrow());
    if (claim == null) {
      throw new KubernetesClientException("no claim " + name, 404, null);
    }
    requireCurrent(Optional.of(read), Optional.of(claim.version()));
    count++;
    world.rules.storageOnlyGrows(claim, bytes);
    claim.grow(bytes);
  }

  @Override
  public void labelPod(RaftCluster owner, String name, String read) {
    throw new IllegalStateException("pods of the model keep their labels");
  }

  @Override
  public void ownClaim(RaftCluster owner, String name, String read) {
    world.rules.pausedIsLeftAlone("own " + name);
    FakeClaim claim = world.claims.get(world.names.ordinalOfClaim(name).orElseThrow());
    if (claim == null) {
      throw new KubernetesClientException("no claim " + name, 404, null);
    }
    requireCurrent(Optional.of(read), Optional.of(claim.version()));
    count++;
    claim.own();
  }

  @Override
  public void publish(RaftCluster owner, ClusterEvent notice) {
    count++;
    notices.add(notice);
  }

  @Override
  public void probeVolume(RaftCluster owner) {
    world.rules.pausedIsLeftAlone("probe a volume");
    count++;
    world.storage.startProbe(owner);
  }

  private void requireStays(String name) {
    FakeClaim claim = world.claims.get(world.names.ordinalOfClaim(name).orElseThrow());
    if (claim == null || claim.terminating) {
      world.met(Rare.FENCED_BY_VERSION);
      throw new KubernetesClientException("the claim is deleted", 409, null);
    }
  }

  private void requireCurrent(Optional<String> read, Optional<String> current) {
    if (!read.equals(current)) {
      world.met(Rare.FENCED_BY_VERSION);
      throw new KubernetesClientException("the object has been modified", 409, null);
    }
  }
}
