package sys.storage.raftcluster.operator.pass.act;

import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Clock;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.backup.RestorePodRunner;
import sys.storage.raftcluster.operator.pass.observe.PrimarySecret;
import sys.storage.raftcluster.operator.pass.report.ClusterEvent;
import sys.storage.raftcluster.operator.process.watch.ByName;
import sys.storage.raftcluster.operator.tls.TlsObjects;
import sys.storage.raftcluster.operator.tls.TlsSecret;
import sys.storage.raftcluster.operator.tls.TlsSecretContents;
import sys.storage.raftcluster.operator.tls.TlsStage;
import sys.storage.raftcluster.operator.users.login.RootSecret;
import sys.storage.raftcluster.operator.workload.ClaimOwner;
import sys.storage.raftcluster.operator.workload.DesiredObjects;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.Labels;
import sys.storage.raftcluster.operator.workload.ManagedObject;
import sys.storage.raftcluster.operator.workload.Names;
import sys.storage.raftcluster.operator.workload.Ownership;
import sys.storage.raftcluster.operator.workload.PodMetadata;
import sys.storage.raftcluster.operator.workload.VolumeProbePod;

/** Writes to a Kubernetes API server. */
public final class ApiServerWrites implements KubernetesWrites {

  /** Owner of the fields that the operator sets. */
  public static final String FIELD_MANAGER = Ownership.FIELD_MANAGER;

  private static final Logger LOG = LoggerFactory.getLogger(ApiServerWrites.class);
  private static final KubernetesSerialization JSON = new KubernetesSerialization();
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;
  private static final int MESSAGE_BYTES = 1024;

  /** The API server requires six decimals, whereas Instant.toString() omits trailing zeros. */
  private static final DateTimeFormatter MICRO_TIME =
      new DateTimeFormatterBuilder().appendInstant(6).toFormatter();

  private static final PatchContext APPLY =
      new PatchContext.Builder()
          .withPatchType(PatchType.SERVER_SIDE_APPLY)
          .withFieldManager(FIELD_MANAGER)
          .withForce(true)
          .build();

  private final KubernetesClient client;
  private final Clock clock;

  public ApiServerWrites(KubernetesClient client, Clock clock) {
    this.client = client;
    this.clock = clock;
  }

  @Override
  public RaftCluster writeStatus(RaftCluster read, RaftClusterStatus status) {
    var wanted = new RaftCluster();
    wanted.setMetadata(
        new ObjectMetaBuilder()
            .withName(read.getMetadata().getName())
            .withNamespace(read.getMetadata().getNamespace())
            // The write fails if the resource has changed, because the decision may be stale.
            .withResourceVersion(read.getMetadata().getResourceVersion())
            .build());
    wanted.setStatus(status);
    return client.resource(wanted).subresource("status").patch(APPLY);
  }

  @Override
  public void apply(
      RaftCluster cluster,
      ManagedObject managedObject,
      int replicas,
      DisruptionBudget budget,
      Optional<String> version) {
    Optional<StatefulSet> set = statefulSet(cluster);
    if (managedObject == ManagedObject.STATEFUL_SET
        && set.filter(it -> it.isMarkedForDeletion() && it.hasFinalizer("orphan")).isPresent()) {
      throw new KubernetesClientException("the StatefulSet is releasing its pods", CONFLICT, null);
    }
    boolean hasPods =
        managedObject == ManagedObject.STATEFUL_SET || managedObject == ManagedObject.READ_REPLICAS;
    var names = new Names(cluster.getMetadata().getName());
    var objects = new DesiredObjects(cluster, set, hasPods && givesCertificates(cluster));
    HasMetadata wanted =
        switch (managedObject) {
          case ADMIN_SECRET ->
              objects.adminSecret(secret(cluster, names.adminSecret()), clock.instant());
          case ROOT_SECRET -> rootSecret(cluster).wanted(secret(cluster, names.rootSecret()));
          case PEER_SERVICE,
              CLIENT_SERVICE,
              DISRUPTION_BUDGET,
              STATEFUL_SET,
              READ_SERVICE,
              READ_REPLICAS ->
              objects.build(managedObject, replicas, budget);
        };
    if (managedObject == ManagedObject.STATEFUL_SET) {
      wanted
          .getMetadata()
          .getAnnotations()
          .put(DesiredObjects.WRITTEN, clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
    }
    if (managedObject.isForReadReplicas() && cluster.getSpec().readReplicas() == 0) {
      version.ifPresent(found -> delete(wanted, found, "Background"));
      return;
    }
    requireVersion(wanted, version);
    try {
      client.resource(wanted).patch(APPLY);
    } catch (KubernetesClientException e) {
      if (version.isEmpty() || !ImmutableFieldErrors.saysSo(e)) {
        throw e;
      }
      LOG.warn("recreating {}: {}", wanted.getMetadata().getName(), e.getMessage());
      // Orphan the dependents, so that the next StatefulSet adopts the running pods.
      delete(wanted, version.get(), "Orphan");
    }
  }

  private Optional<StatefulSet> statefulSet(RaftCluster cluster) {
    return Optional.ofNullable(
        client
            .apps()
            .statefulSets()
            .inNamespace(cluster.getMetadata().getNamespace())
            .withName(cluster.getMetadata().getName())
            .get());
  }

  private void requireVersion(HasMetadata wanted, Optional<String> version) {
    if (version.isEmpty() && client.resource(wanted).get() != null) {
      // An apply without a resource version would overwrite an object that was created meanwhile.
      throw new KubernetesClientException("the object was created concurrently", CONFLICT, null);
    }
    version.ifPresent(wanted.getMetadata()::setResourceVersion);
  }

  private boolean givesCertificates(RaftCluster cluster) {
    return TlsSecretContents.stage(TlsObjects.read(client, cluster)).givesCertificates();
  }

  @Override
  public void keepCertificates(
      RaftCluster cluster, TlsSecret secret, TlsStage stage, Optional<String> version) {
    TlsObjects found = TlsObjects.read(client, cluster);
    Optional<Secret> wanted =
        new TlsSecretContents(cluster, found, clock.instant()).wanted(secret, stage);
    if (wanted.isPresent()) {
      requireVersion(wanted.get(), version);
      client.resource(wanted.get()).patch(APPLY);
    } else if (version.isPresent()) {
      found.get(secret).ifPresent(it -> delete(it, version.get(), "Background"));
    }
  }

  @Override
  public Optional<String> restore(
      RaftCluster cluster, MemberId node, UUID clusterId, long operatorEpoch) {
    return new RestorePodRunner(client, clock).work(cluster, node, clusterId, operatorEpoch);
  }

  private RootSecret rootSecret(RaftCluster cluster) {
    Optional<Secret> ofPrimary =
        Optional.of(cluster.getSpec().replicaOf().secretName())
            .filter(name -> !name.isEmpty())
            .flatMap(name -> secret(cluster, name));
    return new RootSecret(
        cluster,
        TlsObjects.read(client, cluster),
        PrimarySecret.access(cluster, ofPrimary).asOptional());
  }

  private Optional<Secret> secret(RaftCluster cluster, String name) {
    return ByName.get(client.secrets().inNamespace(cluster.getMetadata().getNamespace()), name);
  }

  private void delete(HasMetadata object, String version, String propagation) {
    String group = object.getApiVersion();
    delete(
        "%s/%s/namespaces/%s/%s/%s"
            .formatted(
                group.contains("/") ? "/apis" : "/api",
                group,
                object.getMetadata().getNamespace(),
                HasMetadata.getPlural(object.getClass()),
                object.getMetadata().getName()),
        new DeleteOptionsBuilder()
            .withPropagationPolicy(propagation)
            .withNewPreconditions()
            .withResourceVersion(version)
            .endPreconditions());
  }

  @Override
  public void deleteClaim(RaftCluster cluster, String name, String uid) {
    delete(cluster, "persistentvolumeclaims", name, uid);
  }

  @Override
  public void deletePod(RaftCluster cluster, String name, String uid, Optional<String> keptClaim) {
    keptClaim.ifPresent(claim -> requireStays(cluster, claim));
    delete(cluster, "pods", name, uid);
  }

  @Override
  public void forceDeletePod(RaftCluster cluster, String name, String uid) {
    delete(
        "/api/v1/namespaces/%s/pods/%s".formatted(cluster.getMetadata().getNamespace(), name),
        new DeleteOptionsBuilder()
            .withGracePeriodSeconds(0L)
            .withNewPreconditions()
            .withUid(uid)
            .endPreconditions());
  }

  @Override
  public void retainVolume(RaftCluster cluster, String volume) {
    var patch =
        Map.of(
            "metadata",
            Map.of("labels", Labels.selector(cluster.getMetadata().getName())),
            "spec",
            Map.of("persistentVolumeReclaimPolicy", "Retain"));
    client
        .persistentVolumes()
        .withName(volume)
        .patch(PatchContext.of(PatchType.JSON_MERGE), JSON.asJson(patch));
  }

  @Override
  public void probeVolume(RaftCluster cluster) {
    client.resource(VolumeProbePod.build(cluster)).create();
  }

  private void requireStays(RaftCluster cluster, String claim) {
    PersistentVolumeClaim found =
        client
            .persistentVolumeClaims()
            .inNamespace(cluster.getMetadata().getNamespace())
            .withName(claim)
            .get();
    if (found == null || found.isMarkedForDeletion()) {
      throw new KubernetesClientException(
          "claim %s has been deleted".formatted(claim), CONFLICT, null);
    }
  }

  /**
   * Deletes by UID, because the name may now belong to another object. Pravega's operator lost a
   * claim that was in use by deleting it by name (issue #312).
   */
  private void delete(RaftCluster cluster, String kind, String name, String uid) {
    delete(
        "/api/v1/namespaces/%s/%s/%s".formatted(cluster.getMetadata().getNamespace(), kind, name),
        new DeleteOptionsBuilder().withNewPreconditions().withUid(uid).endPreconditions());
  }

  private void delete(String path, DeleteOptionsBuilder options) {
    try {
      client.raw(path, "DELETE", options.withApiVersion("v1").withKind("DeleteOptions").build());
    } catch (KubernetesClientException e) {
      if (e.getCode() != NOT_FOUND && e.getCode() != CONFLICT) {
        throw e;
      }
      LOG.debug("{} was already deleted or replaced", path);
    }
  }

  @Override
  public void annotate(RaftCluster read, Map<String, Optional<String>> changes) {
    var annotations = new HashMap<String, @Nullable String>();
    // In a merge patch, null removes.
    changes.forEach((name, value) -> annotations.put(name, value.orElse(null)));
    var metadata =
        Map.of(
            "resourceVersion", read.getMetadata().getResourceVersion(), "annotations", annotations);
    client
        .resources(RaftCluster.class)
        .inNamespace(read.getMetadata().getNamespace())
        .withName(read.getMetadata().getName())
        .patch(PatchContext.of(PatchType.JSON_MERGE), JSON.asJson(Map.of("metadata", metadata)));
  }

  @Override
  public void growClaim(RaftCluster cluster, String name, String version, long bytes) {
    var requests = Map.of("storage", Long.toString(bytes));
    client
        .persistentVolumeClaims()
        .inNamespace(cluster.getMetadata().getNamespace())
        .withName(name)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            JSON.asJson(
                Map.of(
                    "metadata",
                    Map.of("resourceVersion", version),
                    "spec",
                    Map.of("resources", Map.of("requests", requests)))));
  }

  @Override
  public void ownClaim(RaftCluster cluster, String name, String version) {
    var claims = client.persistentVolumeClaims().inNamespace(cluster.getMetadata().getNamespace());
    PersistentVolumeClaim claim = claims.withName(name).get();
    if (claim == null || !claim.getMetadata().getResourceVersion().equals(version)) {
      throw new KubernetesClientException("claim %s has changed".formatted(name), CONFLICT, null);
    }
    claims
        .withName(name)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            JSON.asJson(
                Map.of("metadata", ClaimOwner.patch(cluster, statefulSet(cluster), claim))));
  }

  @Override
  public void orphan(RaftCluster cluster) {
    delete(cluster, cluster.getMetadata().getResourceVersion(), "Orphan");
  }

  @Override
  public void labelPod(RaftCluster cluster, String name, String version) {
    var pods = client.pods().inNamespace(cluster.getMetadata().getNamespace());
    // The operator's role allows it to list pods, but not to get one.
    Pod pod =
        pods.withField("metadata.name", name).list().getItems().stream()
            .filter(it -> it.getMetadata().getResourceVersion().equals(version))
            .findFirst()
            .orElseThrow(() ->
                new KubernetesClientException(
                    "pod %s has changed".formatted(name), CONFLICT, null));
    Map<String, Object> metadata = PodMetadata.patch(cluster, statefulSet(cluster), pod);
    pods.resource(pod)
        .patch(PatchContext.of(PatchType.JSON_MERGE), JSON.asJson(Map.of("metadata", metadata)));
  }

  @Override
  public void publish(RaftCluster cluster, ClusterEvent notice) {
    publishAbout(cluster, notice);
  }

  /** Publishes an event about a RaftCluster or a RaftBackup. A failure is only logged. */
  public void publishAbout(HasMetadata object, ClusterEvent notice) {
    var metadata = object.getMetadata();
    Instant now = clock.instant();
    String text = notice.text();
    var event =
        new EventBuilder()
            .withNewMetadata()
            .withName(metadata.getName() + "." + UUID.randomUUID().toString().substring(0, 13))
            .withNamespace(metadata.getNamespace())
            .endMetadata()
            .withNewInvolvedObject()
            .withApiVersion(object.getApiVersion())
            .withKind(object.getKind())
            .withName(metadata.getName())
            .withNamespace(metadata.getNamespace())
            .withUid(metadata.getUid())
            .endInvolvedObject()
            .withType(notice.severity().text())
            .withReason(notice.reason().text())
            .withMessage(Utf8.prefix(text, MESSAGE_BYTES))
            .withFirstTimestamp(now.truncatedTo(ChronoUnit.SECONDS).toString())
            .withLastTimestamp(now.truncatedTo(ChronoUnit.SECONDS).toString())
            .withEventTime(new MicroTime(MICRO_TIME.format(now)))
            .withCount(1)
            .withAction(notice.reason().text())
            .withReportingComponent(FIELD_MANAGER)
            .withReportingInstance(FIELD_MANAGER)
            .withNewSource()
            .withComponent(FIELD_MANAGER)
            .endSource()
            .build();
    try {
      client.resource(event).create();
    } catch (KubernetesClientException e) {
      LOG.warn(
          "event {} of {} could not be written: {}",
          notice.reason().text(),
          metadata.getName(),
          e.getMessage());
    }
  }
}
