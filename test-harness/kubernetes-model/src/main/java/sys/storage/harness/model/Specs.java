package sys.storage.harness.model;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sys.storage.raftcluster.api.AuthSpec;
import sys.storage.raftcluster.api.BackupSpec;
import sys.storage.raftcluster.api.ClientServiceSpec;
import sys.storage.raftcluster.api.HealingSpec;
import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.api.RaftClusterSpec;
import sys.storage.raftcluster.api.ReconfigSpec;
import sys.storage.raftcluster.api.ReplicaOfSpec;
import sys.storage.raftcluster.api.RestoreSpec;
import sys.storage.raftcluster.api.SafetyMode;
import sys.storage.raftcluster.api.TlsSpec;

/** Specifications for tests. */
public final class Specs {

  private static final ReconfigSpec UNLIMITED = new ReconfigSpec("1000/s", 2, 0);
  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  private Specs() {}

  /** So many replicas, safe, without limits on the pace. */
  public static RaftClusterSpec replicas(int replicas) {
    return replicas(replicas, SafetyMode.SAFE);
  }

  /** So many replicas, without limits on the pace. */
  public static RaftClusterSpec replicas(int replicas, SafetyMode mode) {
    return spec(replicas, mode, UNLIMITED, false, false);
  }

  /** The same with members that never vote. */
  public static RaftClusterSpec replicas(int replicas, SafetyMode mode, int readReplicas) {
    return with(replicas(replicas, mode), readReplicas, ReplicaOfSpec.NONE, HealingSpec.NONE);
  }

  /** A standby of the primary at this endpoint, without limits on the pace. */
  public static RaftClusterSpec standby(int replicas, String endpoint) {
    return with(
        replicas(replicas), 0, new ReplicaOfSpec(List.of(endpoint), "", "", ""), HealingSpec.NONE);
  }

  /** The same specification with healing. */
  public static RaftClusterSpec healing(RaftClusterSpec spec, int afterSeconds) {
    return with(spec, spec.readReplicas(), spec.replicaOf(), new HealingSpec(afterSeconds));
  }

  /** The same specification with other values for some top-level fields, given as in a manifest. */
  public static RaftClusterSpec edited(RaftClusterSpec spec, Map<String, ?> fields) {
    Map<?, ?> before = JSON.convertValue(spec, Map.class);
    var after = new HashMap<Object, Object>(before);
    after.putAll(fields);
    return JSON.convertValue(after, RaftClusterSpec.class);
  }

  private static RaftClusterSpec with(
      RaftClusterSpec spec, int readReplicas, ReplicaOfSpec replicaOf, HealingSpec healing) {
    return new RaftClusterSpec(
        spec.replicas(),
        spec.image(),
        spec.storageSize(),
        spec.storageClassName(),
        spec.snapshotInterval(),
        spec.electionTimeoutMs(),
        spec.safetyMode(),
        spec.acknowledgeUnsafe(),
        spec.reconfig(),
        spec.paused(),
        spec.retainStorage(),
        spec.resources(),
        spec.affinity(),
        spec.tolerations(),
        spec.topologySpreadConstraints(),
        spec.podLabels(),
        spec.podAnnotations(),
        spec.labels(),
        spec.annotations(),
        spec.imagePullSecrets(),
        spec.priorityClassName(),
        spec.podSecurityContext(),
        spec.securityContext(),
        spec.env(),
        spec.tls(),
        spec.backup(),
        spec.restoreFrom(),
        readReplicas,
        replicaOf,
        healing,
        spec.historyRetention(),
        spec.clientService(),
        spec.auth(),
        spec.replaceVolumes(),
        spec.maxTxnOps(),
        spec.watchProgressNotifyInterval(),
        spec.metricsPort(),
        spec.access(),
        spec.grants());
  }

  /** In safe mode, without limits on the pace. */
  public static RaftClusterSpec asked(
      int replicas, int gibibytes, boolean paused, boolean retainStorage) {
    return spec(replicas, gibibytes + "Gi", SafetyMode.SAFE, UNLIMITED, paused, retainStorage);
  }

  public static RaftClusterSpec spec(
      int replicas, SafetyMode mode, ReconfigSpec reconfig, boolean paused, boolean retainStorage) {
    return spec(replicas, "1Gi", mode, reconfig, paused, retainStorage);
  }

  private static RaftClusterSpec spec(
      int replicas,
      String storage,
      SafetyMode mode,
      ReconfigSpec reconfig,
      boolean paused,
      boolean retainStorage) {
    return new RaftClusterSpec(
        replicas,
        "local/raft-node:latest",
        storage,
        "",
        "30s",
        300,
        mode,
        mode != SafetyMode.SAFE,
        reconfig,
        paused,
        retainStorage,
        new ResourceRequirements(),
        new Affinity(),
        List.of(),
        List.of(),
        Map.of(),
        Map.of(),
        Map.of(),
        Map.of(),
        List.of(),
        "",
        new PodSecurityContext(),
        new SecurityContext(),
        List.of(),
        TlsSpec.NONE,
        BackupSpec.NONE,
        RestoreSpec.NONE,
        0,
        ReplicaOfSpec.NONE,
        HealingSpec.NONE,
        "",
        ClientServiceSpec.DEFAULTS,
        AuthSpec.NONE,
        false,
        0,
        "",
        0,
        Protection.OPEN,
        List.of());
  }
}
