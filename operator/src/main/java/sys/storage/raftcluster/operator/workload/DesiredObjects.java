package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.ServiceType;

/** Builds the Kubernetes objects that make up one cluster. */
public final class DesiredObjects {

  /**
   * Annotation with the digest of the desired object, computed without the replica count and the
   * {@link DisruptionBudget}.
   */
  public static final String DIGEST = "storage.sys/digest";

  /**
   * Annotation with the RaftCluster generation that the StatefulSet was last written for. Each pass
   * updates this annotation first, which changes the StatefulSet's resource version. The API server
   * then rejects any delayed write that an earlier pass decided on for an older spec.
   */
  public static final String GENERATION = "storage.sys/raftcluster-generation";

  /**
   * Annotation with the time at which the StatefulSet was last written. The StatefulSet controller
   * retries a rejected pod with a back-off of up to 17 minutes. A change to the StatefulSet makes
   * the controller retry at once.
   */
  public static final String WRITTEN = "storage.sys/written";

  private final RaftCluster cluster;
  private final Names names;
  private final Optional<StatefulSet> existing;
  private final boolean tls;

  /** Prepares the objects of a cluster whose members do not use TLS. */
  public DesiredObjects(RaftCluster cluster, Optional<StatefulSet> existing) {
    this(cluster, existing, false);
  }

  /**
   * Prepares the objects of a cluster.
   *
   * @param existing the current StatefulSet, whose claim template is immutable
   * @param tls whether new pods get a certificate
   */
  public DesiredObjects(RaftCluster cluster, Optional<StatefulSet> existing, boolean tls) {
    this.cluster = cluster;
    this.names = new Names(cluster.getMetadata().getName());
    this.existing = existing;
    this.tls = tls;
  }

  /** The object as it should be, with its digest. */
  public HasMetadata build(ManagedObject managedObject, int replicas, DisruptionBudget budget) {
    HasMetadata object = plain(managedObject, replicas, budget);
    String digest = digest(plain(managedObject, 0, DisruptionBudget.NONE));
    // Sorted, because the written object is compared as text.
    var annotations = new TreeMap<>(cluster.getSpec().annotations());
    annotations.putAll(object.getMetadata().getAnnotations());
    annotations.put(DIGEST, digest);
    if (managedObject == ManagedObject.STATEFUL_SET) {
      annotations.put(GENERATION, generation());
      annotations.putAll(rolled().annotations());
    }
    object.getMetadata().setAnnotations(annotations);
    return object;
  }

  /** Covers the spec's annotations, so that the object is applied again when one is removed. */
  private String digest(HasMetadata plain) {
    Map<String, String> annotations = cluster.getSpec().annotations();
    return annotations.isEmpty() ? Digest.of(plain) : Digest.of(Digest.of(plain) + annotations);
  }

  private MemoryGuard.Choice rolled() {
    return MemoryGuard.choose(cluster, names, existing, tls);
  }

  /**
   * Returns the desired admin Secret, including its data.
   *
   * @param found the existing Secret, whose values are kept because the members already use them
   */
  public Secret adminSecret(Optional<Secret> found, Instant now) {
    var secret = (Secret) build(ManagedObject.ADMIN_SECRET, 0, DisruptionBudget.NONE);
    AdminSecretContents.fill(secret, cluster, found, now);
    return secret;
  }

  /** Returns an additional Secret of the cluster, without data. */
  public Secret secret(String name) {
    return annotated(plain(name));
  }

  /** Returns a Secret that stays with the claims, because the data's clients rely on it. */
  public Secret secretOfData(String name) {

    Secret secret = plain(name);
    secret.getMetadata().setOwnerReferences(List.of());
    annotated(secret).getMetadata().getAnnotations().putAll(ClaimMetadata.NO_PRUNING);
    return secret;
  }

  private Secret annotated(Secret secret) {
    var annotations = new TreeMap<>(cluster.getSpec().annotations());
    annotations.put(DIGEST, digest(secret));
    secret.getMetadata().setAnnotations(annotations);
    return secret;
  }

  private Secret plain(String name) {
    return new SecretBuilder().withMetadata(metadata(name)).withType("Opaque").build();
  }

  private HasMetadata plain(ManagedObject managedObject, int replicas, DisruptionBudget budget) {
    return switch (managedObject) {
      case ADMIN_SECRET -> plain(names.adminSecret());
      case ROOT_SECRET -> plain(names.rootSecret());
      case PEER_SERVICE -> peerService();
      case CLIENT_SERVICE -> clientService();
      case DISRUPTION_BUDGET -> disruptionBudget(budget);
      case STATEFUL_SET ->
          StatefulSets.build(
              cluster, names, metadata(names.cluster()), replicas, existing, rolled());
      case READ_SERVICE -> serviceForClients(names.readReplicas(), Labels.readReplicas(names));
      case READ_REPLICAS ->
          ReadReplicaSets.build(
              cluster,
              names,
              metadata(names.readReplicas()),
              rolled().template(),
              ClaimTemplates.ofReadReplica(cluster, existing));
    };
  }

  private HasMetadata peerService() {
    return new ServiceBuilder()
        .withMetadata(metadata(names.peerService()))
        .withNewSpec()
        .withType("ClusterIP")
        .withClusterIP("None")
        .withSelector(Labels.selector(names.cluster()))
        // Peers must be able to resolve a learner or a starting member, which is not ready.
        .withPublishNotReadyAddresses(true)
        .withSessionAffinity("None")
        // A mesh carries only the declared ports of a headless Service.
        .withPorts(
            port("peer", Ports.PEER),
            port("admin", Ports.ADMIN),
            port("client", Ports.CLIENT),
            etcdPort())
        .endSpec()
        .build();
  }

  /**
   * Names no node port and no field of a load balancer. An apply therefore keeps those that others
   * have set, and the API server drops them when the type no longer needs them.
   */
  private Service clientService() {
    Service service = serviceForClients(names.clientService(), Labels.voters(cluster));
    service.getSpec().setType(cluster.getSpec().clientService().type().text());
    service.getMetadata().setAnnotations(cluster.getSpec().clientService().annotations());
    if (cluster.getSpec().clientService().behindGateway()) {
      service.getSpec().getPorts().forEach(port -> port.setAppProtocol(null));
    }
    if (cluster.getSpec().clientService().type() == ServiceType.LOAD_BALANCER) {
      // A second address family could change or break the provider's load balancer.
      service.getSpec().setIpFamilyPolicy(null);
    }
    return service;
  }

  /** Builds a Service that routes only to ready pods. */
  private Service serviceForClients(String name, Map<String, String> selector) {
    return new ServiceBuilder()
        .withMetadata(metadata(name))
        .withNewSpec()
        .withType("ClusterIP")
        .withSelector(Labels.servingMember(cluster).orElse(selector))
        .withPublishNotReadyAddresses(false)
        .withIpFamilyPolicy("PreferDualStack")
        .withSessionAffinity("None")
        .withPorts(port("client", Ports.CLIENT), etcdPort())
        .endSpec()
        .build();
  }

  private HasMetadata disruptionBudget(DisruptionBudget budget) {
    return new PodDisruptionBudgetBuilder()
        .withMetadata(metadata(names.cluster()))
        .withSpec(budget.spec(names))
        .build();
  }

  /** The operator's labels override the user's, because the operator finds objects by them. */
  private Map<String, String> labels() {
    var labels = new LinkedHashMap<>(cluster.getSpec().labels());
    labels.putAll(Labels.of(names.cluster()));
    return labels;
  }

  private static ServicePort port(String name, int port) {
    return new ServicePortBuilder()
        .withName(name)
        .withPort(port)
        .withProtocol("TCP")
        // A service mesh that recognizes HTTP or gRPC repeats writes whose outcome is unknown.
        .withAppProtocol("tcp")
        .withTargetPort(new IntOrString(name))
        .build();
  }

  /** The Service targets this port by number, because pods of earlier releases do not name it. */
  private static ServicePort etcdPort() {
    return new ServicePortBuilder(port("etcd", Ports.ETCD))
        .withTargetPort(new IntOrString(Ports.ETCD))
        .build();
  }

  private ObjectMeta metadata(String name) {
    return new ObjectMetaBuilder()
        .withName(name)
        .withNamespace(cluster.getMetadata().getNamespace())
        .withLabels(labels())
        .withOwnerReferences(
            new OwnerReferenceBuilder()
                .withApiVersion(cluster.getApiVersion())
                .withKind(cluster.getKind())
                .withName(names.cluster())
                .withUid(cluster.getMetadata().getUid())
                .withController(true)
                .withBlockOwnerDeletion(true)
                .build())
        .build();
  }

  /**
   * Returns the generation to record, which stays the same during a pause. A pause raises the
   * generation too, which alone must not look like a pending change.
   */
  private String generation() {
    return existing
        .filter(_ -> cluster.getSpec().paused())
        .map(set -> set.getMetadata().getAnnotations().get(GENERATION))
        .orElseGet(() -> String.valueOf(cluster.getMetadata().getGeneration()));
  }
}
