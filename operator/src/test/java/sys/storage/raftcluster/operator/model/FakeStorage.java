package sys.storage.raftcluster.operator.model;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.observe.ObservedProbe;
import sys.storage.raftcluster.operator.pass.observe.ObservedStorage;
import sys.storage.raftcluster.operator.workload.ClaimTemplates;
import sys.storage.raftcluster.operator.workload.VolumeRequest;

/** The storage classes, the StatefulSet's claim template and the volume probe. */
public final class FakeStorage {

  /** The class that provides no volume. */
  public static final String MISSING = "missing";

  private record Probe(String uid, long generation, VolumeRequest request) {}

  /** What the members report as the size of their data; empty for an old image. */
  public Optional<Long> dataBytes = Optional.of(1L << 20);

  /** An admission policy raises each new request to this size. */
  public long smallestBytes;

  private final World world;
  private Optional<VolumeRequest> template = Optional.empty();
  private Optional<Probe> probe = Optional.empty();
  private int probes;

  FakeStorage(World world) {
    this.world = world;
  }

  void statefulSetIsWritten(RaftCluster cluster) {
    template =
        template
            .filter(it -> ClaimTemplates.isKept(cluster, it))
            .or(() -> Optional.of(VolumeRequest.of(cluster.getSpec())));
  }

  void provision(FakeClaim claim) {
    template
        .map(this::admitted)
        .ifPresent(request -> {
          if (request.storageClass().equals(MISSING)) {
            throw new Broken("ClassesAreProven", claim.member + " gets no volume");
          }
          claim.storageClass = request.storageClass();
          claim.bytes = request.bytes();
        });
  }

  private VolumeRequest admitted(VolumeRequest request) {
    return new VolumeRequest(
        request.storageClass().isEmpty() ? "standard" : request.storageClass(),
        Math.max(smallestBytes, request.bytes()));
  }

  void startProbe(RaftCluster cluster) {
    if (probe.isPresent()) {
      throw new KubernetesClientException("the pod exists", 409, null);
    }
    probe =
        Optional.of(
            new Probe(
                "probe-" + ++probes,
                cluster.getMetadata().getGeneration(),
                admitted(VolumeRequest.of(cluster.getSpec()))));
  }

  void podIsDeleted(String uid) {
    probe = probe.filter(it -> !it.uid.equals(uid));
  }

  public boolean hasProbe() {
    return probe.isPresent();
  }

  /** The class of each claim, in the order of the ordinals. */
  public List<String> classes() {
    return world.claims.values().stream().map(claim -> claim.storageClass).toList();
  }

  Map<String, VolumeRequest> requests() {
    return world.claims.values().stream()
        .collect(
            Collectors.toMap(it -> it.uid, it -> new VolumeRequest(it.storageClass, it.bytes)));
  }

  boolean templateIsOutdated(RaftCluster cluster) {
    return template.filter(it -> !ClaimTemplates.isKept(cluster, it)).isPresent();
  }

  ObservedStorage observed(Map<String, VolumeRequest> requests) {
    return new ObservedStorage(template, requests, probe.map(this::observed));
  }

  private ObservedProbe observed(Probe pod) {
    boolean works = !pod.request.storageClass().equals(MISSING);
    return new ObservedProbe(
        "demo-probe",
        pod.uid,
        pod.generation == world.resource.generation(),
        false,
        Optional.of(pod.request).filter(_ -> works),
        Optional.of("no such class").filter(_ -> !works));
  }
}
