package sys.storage.harness.lab.operator.fleet;

import static sys.storage.harness.patience.Eventually.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import sys.storage.harness.kubernetes.LocalKubernetes;
import sys.storage.harness.kubernetes.kubelet.ImageCatalog;
import sys.storage.harness.kubernetes.kubelet.Kubelet;
import sys.storage.harness.testbed.laboratory.Programs;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.api.RaftUser;
import sys.storage.raftcluster.operator.pass.observe.StatusReader;
import sys.storage.raftcluster.operator.process.clients.KubeClients;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;
import sys.storage.raftcluster.operator.tls.TlsSecret;
import sys.storage.raftcluster.operator.workload.Labels;
import sys.storage.raftcluster.operator.workload.Names;

/**
 * The local test cluster with an operator, played clusters, and one cluster of real members. The
 * fleet plays the kubelet for the played pods.
 */
final class Fleet implements AutoCloseable {

  static final Duration LIMIT = Duration.ofSeconds(120 + Integer.getInteger("fleet.clusters", 0));
  static final Path ROOT = Path.of(System.getProperty("project.root"));

  private static final String REAL = "real";
  private static final int CLUSTERS_PER_NAMESPACE = 10;
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  final KubernetesClient client;
  final MeasuredOperator operator;
  final Map<String, PlayedCluster> played = new ConcurrentHashMap<>();

  /** The RaftUsers that were ready and then were not, although their cluster answered quickly. */
  final Set<String> flapped = ConcurrentHashMap.newKeySet();

  private final LocalKubernetes kubernetes;
  private final SharedIndexInformer<RaftCluster> clusters;
  private final SharedIndexInformer<RaftUser> users;
  private final ExecutorService kubelet = Executors.newFixedThreadPool(2);
  private final AtomicInteger pods = new AtomicInteger();

  /**
   * Starts an empty fleet.
   *
   * @param edit changes the text of each CRD before it is installed
   */
  Fleet(Path directory, int limitMebibytes, UnaryOperator<String> edit) throws IOException {
    var images = ImageCatalog.EMPTY.with(Programs.NODE_IMAGE, new Programs(ROOT).node());
    kubernetes = LocalKubernetes.start(new LocalKubernetes.Options(0, directory, images));
    client = KubeClients.of(Config.fromKubeconfig(Files.readString(kubernetes.kubeconfig())));
    for (String plural : List.of("raftclusters", "raftbackups", "raftusers")) {
      client.resource(edit.apply(definition(plural))).create();
    }
    clusters = client.resources(RaftCluster.class).inAnyNamespace().inform();
    users =
        client
            .resources(RaftUser.class)
            .inAnyNamespace()
            .inform(new OnChange<>(_ -> {}, this::userChanges));
    client
        .pods()
        .inAnyNamespace()
        .withLabel(Labels.CLUSTER)
        .inform(new OnChange<>(this::podAppears, (_, _) -> {}));
    operator =
        new MeasuredOperator(
            ROOT, kubernetes.kubeconfig(), directory.resolve("operator.log"), limitMebibytes);
  }

  static String definition(String plural) throws IOException {
    return Files.readString(ROOT.resolve("manifests/crd/%s.storage.sys.yaml".formatted(plural)));
  }

  private record OnChange<T>(Consumer<T> added, BiConsumer<T, T> updated)
      implements ResourceEventHandler<T> {
    @Override
    public void onAdd(T object) {
      added.accept(object);
    }

    @Override
    public void onUpdate(T before, T after) {
      updated.accept(before, after);
    }

    @Override
    public void onDelete(T object, boolean unseen) {}
  }

  private void userChanges(RaftUser before, RaftUser after) {
    Optional<PlayedCluster> cluster = Optional.ofNullable(played.get(after.getSpec().cluster()));
    if (isReady(before) && !isReady(after) && cluster.filter(PlayedCluster::isQuick).isPresent()) {
      flapped.add(after.getMetadata().getName() + ": " + after.getStatus().conditions());
    }
  }

  private static boolean isReady(RaftUser user) {
    return user.getStatus().conditions().stream()
        .anyMatch(it -> it.getType().equals("Ready") && it.getStatus().equals("True"));
  }

  private void podAppears(Pod pod) {
    Optional.ofNullable(played.get(pod.getMetadata().getLabels().get(Labels.CLUSTER)))
        .ifPresent(cluster -> kubelet.execute(() -> run(pod, cluster)));
  }

  private void run(Pod pod, PlayedCluster cluster) {
    String name = pod.getMetadata().getName();
    var names = new Names(name.substring(0, name.lastIndexOf('-')));
    int number = pods.getAndIncrement();
    String address = "127.77.%d.%d".formatted(number / 250, number % 250 + 1);
    Secret files =
        client
            .secrets()
            .inNamespace(pod.getMetadata().getNamespace())
            .withName(TlsSecret.MEMBERS.nameIn(names))
            .require();
    try {
      cluster.start(
          names.ordinal(name).orElseThrow(), address, MemberKeyMaterial.of(files).orElseThrow());
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException(name + " cannot listen at " + address, e);
    }
    client
        .resource(pod)
        .subresource("status")
        .patch(
            MERGE,
            """
            {"status": {"phase": "Running", "podIP": "%s", "startTime": "%2$s", "conditions": [
              {"type": "PodScheduled", "status": "True", "lastTransitionTime": "%2$s"},
              {"type": "Ready", "status": "True", "lastTransitionTime": "%2$s"}]}}\
            """
                .formatted(address, Instant.now().truncatedTo(ChronoUnit.SECONDS)));
  }

  void createNamespace(String name) {
    client
        .resource(
            "{\"apiVersion\": \"v1\", \"kind\": \"Namespace\", \"metadata\": {\"name\": \"%s\"}}"
                .formatted(name))
        .create();
  }

  private void create(String kind, String cluster, String name, String more) {
    client
        .resource(
            "apiVersion: storage.sys/v1\nkind: %s\nmetadata: {name: %s, namespace: %s%s"
                .formatted(kind, name, namespaceOf(cluster), more))
        .create();
  }

  static String nameOf(int number) {
    return "c" + number;
  }

  private static String namespaceOf(String cluster) {
    return cluster.equals(REAL)
        ? "default"
        : "team-" + Integer.parseInt(cluster.substring(1)) / CLUSTERS_PER_NAMESPACE;
  }

  /** Adds played clusters with TLS until there are so many, and waits until they are ready. */
  void growTo(int size) {
    for (int number = played.size(); number < size; number++) {
      String name = nameOf(number);
      if (number % CLUSTERS_PER_NAMESPACE == 0) {
        createNamespace(namespaceOf(name));
      }
      played.put(name, new PlayedCluster(name));
      create(
          "RaftCluster",
          name,
          name,
          "}\nspec: {image: played, tls: {selfSigned: true}, podAnnotations: {%s: 'true'}}"
              .formatted(Kubelet.PLAYED));
    }
    awaitThat(
        "all clusters are ready",
        () -> played.keySet().stream().allMatch(it -> has(it, "UpToDate")));
  }

  void addUser(String cluster, String name) {
    create(
        "RaftUser",
        cluster,
        name,
        "}\nspec: {cluster: %s, prefixes: [{prefix: %s/}]}".formatted(cluster, name));
  }

  void deleteUser(String cluster, String name) {
    client.resources(RaftUser.class).inNamespace(namespaceOf(cluster)).withName(name).delete();
  }

  void awaitUsers(int count) {
    awaitThat(
        "the users are ready",
        () -> users.getStore().list().stream().filter(Fleet::isReady).count() >= count);
  }

  /** Adds a finished backup as a tool restores it: with its record, but without its status. */
  void importBackup(String cluster, String name) {
    String record =
        """
        {"name": "%s", "status": {"phase": "Succeeded", "revision": 7, "sizeBytes": 1000000, "name": "%s-1b2c3d4e/%1$s", \
        "checksum": "sha256:%s", "startedAt": "%4$s", "completedAt": "%4$s", "location": "pvc://backups/%1$s.snapshot", \
        "destination": {"persistentVolumeClaim": {"claimName": "backups"}}, "conditions": [{"type": "Complete", \
        "status": "True", "reason": "Succeeded", "message": "the backup is complete", "lastTransitionTime": "%4$s"}]}}\
        """
            .formatted(
                name, cluster, UUID.randomUUID(), Instant.now().truncatedTo(ChronoUnit.SECONDS));
    create(
        "RaftBackup",
        cluster,
        name,
        ", annotations: {storage.sys/result: '%s'}}\nspec: {cluster: %s}"
            .formatted(record, cluster));
  }

  /** Gives the cluster of real members so many voters, and returns how long that took. */
  Duration scaleReal(int voters) {
    long start = System.nanoTime();
    if (status(REAL).isEmpty()) {
      create(
          "RaftCluster",
          REAL,
          REAL,
          "}\nspec: {image: '%s', replicas: %d, reconfig: {rateLimit: 100/s, cooldownSeconds: 0}}"
              .formatted(Programs.NODE_IMAGE, voters));
    } else {
      client
          .resources(RaftCluster.class)
          .withName(REAL)
          .patch(MERGE, "{\"spec\": {\"replicas\": %d}}".formatted(voters));
    }
    awaitThat(
        "the real cluster has %d voters".formatted(voters),
        () -> has(REAL, "UpToDate") && status(REAL).orElseThrow().members().size() == voters);
    return Duration.ofNanos(System.nanoTime() - start);
  }

  /** Whether a cluster's condition is true. */
  boolean has(String cluster, String condition) {
    return status(cluster).filter(it -> StatusReader.holds(it, condition)).isPresent();
  }

  private Optional<RaftClusterStatus> status(String cluster) {
    return Optional.ofNullable(clusters.getStore().getByKey(namespaceOf(cluster) + "/" + cluster))
        .map(RaftCluster::getStatus);
  }

  /** Fails at once if the operator exits. */
  void awaitThat(String what, Callable<Boolean> condition) {
    await(what)
        .atMost(LIMIT)
        .pollInterval(Duration.ofMillis(100))
        .until(() -> {
          if (!operator.isAlive()) {
            throw new IllegalStateException("the operator has exited:\n" + operator.log());
          }
          return condition.call();
        });
  }

  /** Returns how many requests the API server has had whose labels contain the text. */
  long requests(String label) throws IOException {
    return text(kubernetes.port(), "/metrics")
        .lines()
        .filter(line -> line.startsWith("apiserver_request_total{") && line.contains(label))
        .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  static String text(int port, String path) throws IOException {
    try (var in = URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Override
  public void close() throws IOException {
    operator.close();
    kubelet.shutdownNow();
    client.close();
    kubernetes.close();
    for (PlayedCluster cluster : played.values()) {
      cluster.close();
    }
  }
}
