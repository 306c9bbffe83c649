package sys.storage.harness.testbed.cluster;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raftcluster.api.AuthSpec;
import sys.storage.raftcluster.api.Phase;
import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.tls.MemberHostNames;
import sys.storage.raftcluster.operator.workload.AdminSecretContents;
import sys.storage.raftcluster.operator.workload.Labels;
import sys.storage.raftcluster.operator.workload.Names;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/**
 * A RaftCluster in the API server. Nothing is cached: every call makes new requests. A call throws
 * {@link KubernetesClientException} if the API server does not respond or refuses a request.
 * Thread-safe.
 */
public final class Cluster {

  private static final String CLAIM_PREFIX = "data-";

  private final KubernetesClient kubernetes;
  private final String namespace;
  private final String name;
  private final Pattern podName;

  public Cluster(KubernetesClient kubernetes, String namespace, String name) {
    this.kubernetes = kubernetes;
    this.namespace = namespace;
    this.name = name;
    this.podName = Pattern.compile(Pattern.quote(name) + "-[0-9]+");
  }

  public String name() {
    return name;
  }

  public String namespace() {
    return namespace;
  }

  /** Returns the current resource, or empty if it does not exist. */
  public Optional<RaftCluster> resource() {
    return Optional.ofNullable(handle().get());
  }

  /** Returns the operator's latest status, or {@link RaftClusterStatus#EMPTY} before the first. */
  public RaftClusterStatus status() {
    return resource().map(Cluster::statusOf).orElse(RaftClusterStatus.EMPTY);
  }

  /** Returns the secrets for the members' admin API. An earlier operator release creates none. */
  public AdminSecrets adminSecrets() {
    return Optional.ofNullable(
            kubernetes
                .secrets()
                .inNamespace(namespace)
                .withName(new Names(name).adminSecret())
                .get())
        .map(AdminSecretContents::secrets)
        .orElse(AdminSecrets.NONE);
  }

  /** Returns the login in root's Secret, if the cluster has one. */
  public Optional<Login> rootLogin() {
    return resource()
        .map(it -> Protection.of(it).auth())
        .filter(AuthSpec::asked)
        .map(AuthSpec::rootPasswordSecret)
        .flatMap(source ->
            Optional.ofNullable(
                    kubernetes.secrets().inNamespace(namespace).withName(source.name()).get())
                .flatMap(secret -> SecretTexts.line(secret, source.key())))
        .map(password -> new Login("root", password));
  }

  /** Returns the CA certificates that the members' certificates chain to, if there are any yet. */
  Optional<String> memberAuthorities() {
    return Optional.ofNullable(
            kubernetes.secrets().inNamespace(namespace).withName(new Names(name).tlsSecret()).get())
        .flatMap(secret -> SecretTexts.read(secret, TlsFiles.AUTHORITY));
  }

  /** Returns the host name of the first member. */
  String memberHost() {
    var names = new Names(name);
    return new MemberHostNames(names, namespace).of(names.pod(0));
  }

  public void create(RaftCluster resource) {
    kubernetes.resource(resource).inNamespace(namespace).create();
  }

  /**
   * Creates the cluster from a user's manifest, with this cluster's name and namespace. The
   * manifest is not parsed into the Java model, because the model would send 0 for each absent
   * number and so override the API server's default.
   */
  public void create(String manifest) {
    GenericKubernetesResource resource =
        kubernetes
            .getKubernetesSerialization()
            .unmarshal(manifest, GenericKubernetesResource.class);
    resource.setMetadata(
        new ObjectMetaBuilder(resource.getMetadata())
            .withName(name)
            .withNamespace(namespace)
            .build());
    kubernetes
        .genericKubernetesResources(ResourceDefinitionContext.fromResourceType(RaftCluster.class))
        .inNamespace(namespace)
        .resource(resource)
        .create();
  }

  /** {@code kubectl patch raftcluster NAME --type=merge -p '{"spec":{"replicas":N}}'}. */
  public void scale(int replicas) {
    patch("{\"spec\":{\"replicas\":%d}}".formatted(replicas));
  }

  /** {@code kubectl patch raftcluster NAME --type=merge -p PATCH}. */
  public void patch(String mergePatch) {
    handle().patch(PatchContext.of(PatchType.JSON_MERGE), mergePatch);
  }

  /** Deletes the RaftCluster, and the claims and Secrets that would outlive it. */
  public void delete() {
    deleteResource();
    kubernetes
        .persistentVolumeClaims()
        .inNamespace(namespace)
        .withLabel(Labels.CLUSTER, name)
        .list()
        .getItems()
        .forEach(it -> kubernetes.resource(it).delete());
    kubernetes
        .secrets()
        .inNamespace(namespace)
        .withLabel(Labels.CLUSTER, name)
        .list()
        .getItems()
        .forEach(it -> kubernetes.resource(it).delete());
  }

  /** {@code kubectl delete raftcluster NAME}, which keeps the data. */
  public void deleteResource() {
    handle().delete();
  }

  /** Returns the pods of the StatefulSet, sorted by ordinal, including those that are not ready. */
  public List<Pod> pods() {
    return kubernetes.pods().inNamespace(namespace).list().getItems().stream()
        .filter(pod -> podName.matcher(pod.getMetadata().getName()).matches())
        .filter(this::ownedByStatefulSet)
        .sorted(Comparator.comparingInt(Cluster::ordinal))
        .toList();
  }

  /** Returns the pods of the read replicas. */
  public List<Pod> readReplicas() {
    var names = new Names(name);
    return kubernetes.pods().inNamespace(namespace).list().getItems().stream()
        .filter(pod -> names.readOrdinal(pod.getMetadata().getName()).isPresent())
        .toList();
  }

  /** Returns the number of the members' volume claims, including those of removed members. */
  public int claims() {
    return (int)
        kubernetes.persistentVolumeClaims().inNamespace(namespace).list().getItems().stream()
            .filter(claim ->
                claim.getMetadata().getName().startsWith(CLAIM_PREFIX)
                    && podName
                        .matcher(claim.getMetadata().getName().substring(CLAIM_PREFIX.length()))
                        .matches())
            .count();
  }

  /**
   * Returns whether the operator has finished reconciling the current spec: exactly {@code
   * replicas} members are ready, and no pod or claim of another member remains.
   */
  public boolean isReady(int replicas) {
    Optional<RaftCluster> resource = resource();
    if (resource.isEmpty()) {
      return false;
    }
    RaftClusterStatus status = statusOf(resource.get());
    return status.observedGeneration() == resource.get().getMetadata().getGeneration()
        && status.phase() == Phase.READY
        && status.readyReplicas() == replicas
        && status.members().size() == replicas
        && pods().size() == replicas
        && claims() == replicas;
  }

  /** Waits until {@link #isReady} holds. */
  public void awaitReady(int replicas, Duration limit) {
    Await.until(
        "%d of %d members ready".formatted(replicas, replicas),
        limit,
        () -> isReady(replicas),
        this::describe);
  }

  /** Describes the cluster's state and why pods are not running, for a failed step's message. */
  public String describe() {
    return ClusterInWords.of(status(), pods());
  }

  /** Deletes a member's claim and pod, so that the member restarts with an empty disk. */
  public void wipe(String pod) {
    kubernetes
        .persistentVolumeClaims()
        .inNamespace(namespace)
        .withName(CLAIM_PREFIX + pod)
        .delete();
    deletePodNow(pod);
  }

  /** Deletes a pod with no grace period, which is the Kubernetes API's closest thing to kill -9. */
  public void deletePodNow(String pod) {
    kubernetes.pods().inNamespace(namespace).withName(pod).withGracePeriod(0).delete();
  }

  /**
   * Passes every status to {@code consumer} until the returned watch is closed. Calls {@code
   * onClose} once if the connection breaks.
   */
  public Watch watch(Consumer<RaftClusterStatus> consumer, Runnable onClose) {
    return handle()
        .watch(
            new Watcher<RaftCluster>() {
              @Override
              public void eventReceived(Action action, RaftCluster resource) {
                if (action == Action.ADDED || action == Action.MODIFIED) {
                  consumer.accept(statusOf(resource));
                }
              }

              @Override
              public void onClose(WatcherException cause) {
                onClose.run();
              }
            });
  }

  private static RaftClusterStatus statusOf(RaftCluster resource) {
    return Objects.requireNonNullElse(resource.getStatus(), RaftClusterStatus.EMPTY);
  }

  private Resource<RaftCluster> handle() {
    return kubernetes.resources(RaftCluster.class).inNamespace(namespace).withName(name);
  }

  private boolean ownedByStatefulSet(Pod pod) {
    return pod.getMetadata().getOwnerReferences().stream()
        .anyMatch(owner -> owner.getKind().equals("StatefulSet") && owner.getName().equals(name));
  }

  private static int ordinal(Pod pod) {
    String podName = pod.getMetadata().getName();
    return Integer.parseInt(podName.substring(podName.lastIndexOf('-') + 1));
  }
}
