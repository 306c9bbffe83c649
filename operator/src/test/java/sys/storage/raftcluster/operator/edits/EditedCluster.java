package sys.storage.raftcluster.operator.edits;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import sys.storage.harness.kubernetes.api.DeleteOptions;
import sys.storage.harness.kubernetes.api.ResourceApi;
import sys.storage.harness.kubernetes.api.ResourceApi.Part;
import sys.storage.harness.kubernetes.api.WriteOptions;
import sys.storage.harness.kubernetes.api.resource.BuiltInTypes;
import sys.storage.harness.kubernetes.api.resource.ResourceType;
import sys.storage.harness.kubernetes.api.resource.ResourceTypes;
import sys.storage.harness.kubernetes.api.store.ObjectStore;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.model.Members;
import sys.storage.raftcluster.operator.model.ToolVerdict;
import sys.storage.raftcluster.operator.pass.loop.RaftClusterReconciler;
import sys.storage.raftcluster.operator.pass.observe.AdminClients;

/** One RaftCluster named demo with everything around it; each pass takes two seconds. */
public final class EditedCluster {

  private static final Duration PASS = Duration.ofSeconds(2);
  private static final String FINALIZER = "raftclusters.storage.sys/finalizer";
  private static final long FIRST_SECOND = 10;
  private static final WriteOptions SDK = WriteOptions.by("operator-sdk");

  final ResourceApi api;
  final ApiCallFaults incidents = new ApiCallFaults();
  final Members members = new Members();
  final ResourceType clusters;
  private final ControlPlane plane;
  private final Machine machine;
  final MountedFiles files;
  private final Additions additions;
  private final KubernetesClient client;
  private final Operators operators;
  private Optional<RaftClusterReconciler> operator = Optional.empty();
  private final Map<String, HasMetadata> typed = new HashMap<>();
  private Optional<KubernetesClientException> failure = Optional.empty();
  boolean refusesUserSecrets;
  private boolean watches = true;
  private boolean kubernetesStopped;
  private int passes;
  private Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

  /** Makes the operator that is tried. */
  @FunctionalInterface
  public interface Operators {
    RaftClusterReconciler make(KubernetesClient client, AdminClients nodes, Clock clock);
  }

  /**
   * What an API server serves that has the resource; one for all clusters, as its rules take a
   * second to compile.
   */
  public static ResourceTypes types(JsonNode... definitions) {
    var types = new ResourceTypes(BuiltInTypes.all());
    var api = new ResourceApi(new ObjectStore(1), types);
    for (JsonNode definition : definitions) {
      api.create(
          api.type("customresourcedefinitions"),
          "",
          (ObjectNode) definition.deepCopy(),
          WriteOptions.by("setup"));
    }
    return types;
  }

  public EditedCluster(Path volumes, ResourceTypes types, Operators operators) {
    plane = new ControlPlane(types, volumes);
    api = plane.api;
    machine = new Machine(api, members);
    files = new MountedFiles(api);
    additions = new Additions(api);
    clusters = api.types().ofKind("storage.sys/v1", "RaftCluster").orElseThrow();
    client = InProcessHttp.client(api, incidents, (method, path, _) -> refusal(method, path));
    this.operators = operators;
    installOperator();
  }

  private Optional<String> refusal(String method, String path) {
    return refusesUserSecrets && method.equals("PATCH") && path.contains("-raft-user")
        ? Optional.of("exceeded quota: secrets")
        : OperatorRole.refusal(method, path);
  }

  /** A new process, which knows nothing of the one before. */
  void installOperator() {
    operator = Optional.of(operators.make(client, members.nodes(Machine::podAt), new PassClock()));
  }

  void removeOperator() {
    operator = Optional.empty();
  }

  /** All RaftClusters are marked as deleted, as the API server does it. */
  void deleteDefinition() {
    api.types().end(clusters.qualifiedName());
    api.deleteAll(
        clusters, Optional.empty(), found -> !Meta.isDeleting(found), DeleteOptions.PLAIN);
  }

  /** Possible when no RaftCluster is left of the deleted one. */
  void installDefinition() {
    api.types().register(clusters.qualifiedName(), List.of(clusters));
  }

  private final class PassClock extends Clock {
    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }

    @Override
    public Instant instant() {
      return now;
    }
  }

  /** The resource, as it is stored. */
  public Optional<ObjectNode> resource() {
    return api.find(clusters, "default", "demo");
  }

  /** Creates one of our resources, or replaces its spec. */
  void apply(String kind, String namespace, String name, String spec) {
    ResourceType type = api.types().ofKind("storage.sys/v1", kind).orElseThrow();
    ObjectNode wanted = BackupStore.yaml("{metadata: {name: %s}, spec: %s}".formatted(name, spec));
    Optional<ObjectNode> found = api.find(type, namespace, name);
    if (found.isEmpty()) {
      api.create(type, namespace, wanted, WriteOptions.by("user"));
    } else {
      api.update(
          type,
          namespace,
          name,
          Part.MAIN,
          found.get().deepCopy().set("spec", wanted.get("spec")),
          WriteOptions.by("user"));
    }
  }

  /** Lets the controllers, the machine and the operator do one piece of work each. */
  public void pass() throws InterruptedException {
    passes++;
    now = now.plus(PASS);
    world();
    Optional<ObjectNode> found = resource();
    if (found.isPresent() && operator.isPresent()) {
      boolean waiting = verdict() != ToolVerdict.CURRENT;
      reconcile(operator.get(), found.get());
      if (waiting && verdict() == ToolVerdict.CURRENT) {
        WaitingTool.check(this);
      }
    }
    world();
  }

  ToolVerdict verdict() {
    return resource()
        .map(found -> typed(found, RaftCluster.class))
        .map(it -> ToolVerdict.of(it.getMetadata().getGeneration(), it.getStatus()))
        .orElse(ToolVerdict.IN_PROGRESS);
  }

  /** Stops or resumes the controllers and the kubelet. The API server keeps working. */
  public void stopKubernetes(boolean stopped) {
    kubernetesStopped = stopped;
  }

  /** Lets time pass in which nothing happens. */
  public void skip(Duration time) {
    now = now.plus(time);
  }

  void resetClock() {
    now = Instant.now();
  }

  private void world() throws InterruptedException {
    if (kubernetesStopped) {
      return;
    }
    plane.settle();
    SortedMap<Integer, String> running = machine.run();
    plane.settle();
    resource()
        .ifPresent(found ->
            members.follow(typed(found, RaftCluster.class).getSpec(), claims(running), running));
    members.speak(files.modes(running, passes));
    machine.report(now);
    plane.settle();
  }

  private SortedMap<Integer, String> claims(SortedMap<Integer, String> running) {
    var claims = new TreeMap<Integer, String>();
    api.list(
            api.type("persistentvolumeclaims"),
            Optional.of("default"),
            claim -> Meta.name(claim).matches("data-demo-[0-9]{1,2}"))
        .documents()
        .forEach(claim ->
            claims.put(
                Integer.parseInt(Meta.name(claim).substring("data-demo-".length())),
                Meta.uid(claim)));
    running.keySet().retainAll(claims.keySet());
    return claims;
  }

  private void reconcile(RaftClusterReconciler operator, ObjectNode found)
      throws InterruptedException {
    try {
      if (!Meta.isDeleting(found)) {
        if (!Meta.hasFinalizer(found, FINALIZER)) {
          finalizer(true);
        }
        operator.reconcile(typed(found, RaftCluster.class), context());
      } else if (Meta.hasFinalizer(found, FINALIZER)
          && operator.cleanup(typed(found, RaftCluster.class), context()).isRemoveFinalizer()) {
        finalizer(false);
      }
      failure = Optional.empty();
    } catch (KubernetesClientException e) {
      failure = Optional.of(e); // The SDK tries again.
    }
  }

  private void finalizer(boolean there) {
    api.modify(
        clusters,
        "default",
        "demo",
        Part.MAIN,
        object -> {
          var finalizers = Json.list(Json.child(object, "metadata"), "finalizers");
          if (there) {
            finalizers.add(FINALIZER);
          } else {
            finalizers.removeIf(it -> it.asText().equals(FINALIZER));
          }
          return object;
        },
        SDK);
  }

  @SuppressWarnings("unchecked")
  private Context<RaftCluster> context() {
    return (Context<RaftCluster>)
        Proxy.newProxyInstance(
            Context.class.getClassLoader(),
            new Class<?>[] {Context.class},
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "getClient" -> client;
                  case "getSecondaryResources" -> watched((Class<?>) arguments[0]);
                  case "getSecondaryResourcesAsStream" -> watched((Class<?>) arguments[0]).stream();
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  /** What the operator's informers hold: objects with the cluster's label. */
  private Set<HasMetadata> watched(Class<?> type) {
    if (!watches) {
      return Set.of();
    }
    Set<HasMetadata> result = new LinkedHashSet<>();
    ResourceType resource =
        api.types()
            .ofKind(
                HasMetadata.getApiVersion(type.asSubclass(HasMetadata.class)),
                HasMetadata.getKind(type.asSubclass(HasMetadata.class)))
            .orElseThrow();
    for (ObjectNode found :
        api.list(
                resource,
                Optional.of("default"),
                object -> "demo".equals(Meta.labels(object).get("storage.sys/cluster")))
            .documents()) {
      result.add(typed(found, type.asSubclass(HasMetadata.class)));
    }
    return result;
  }

  /** Documents never change: each version is read once. */
  private <T extends HasMetadata> T typed(ObjectNode document, Class<T> type) {
    return type.cast(
        typed.computeIfAbsent(
            Meta.uid(document) + "/" + Meta.resourceVersion(document),
            _ -> client.getKubernetesSerialization().unmarshal(document.toString(), type)));
  }

  /**
   * Sets the clock to a second in which the operator is content with what its watches show: which
   * seconds those are depends on the UID of the resource, and a story is to be the same each time.
   */
  void alignClock() {
    long second = now.getEpochSecond() + Meta.uid(resource().orElseThrow()).hashCode();
    now = now.plusSeconds(Math.floorMod(FIRST_SECOND - second, 60L));
  }

  /** The operator's informers end, and forget everything. */
  public void stopWatches() {
    watches = false;
  }

  /** How many passes the operator has made. */
  public int passes() {
    return passes;
  }

  /** Why the operator's last pass ended halfway. */
  Optional<KubernetesClientException> failure() {
    return failure;
  }

  /** Whether somebody has deleted a claim that a pod still uses. */
  boolean hasDeletedClaim() {
    return !api.list(api.type("persistentvolumeclaims"), Optional.of("default"), Meta::isDeleting)
        .documents()
        .isEmpty();
  }

  /** Lets new pods come as the operator means them, and deletes those that cannot run. */
  void mendPods() {
    additions.remove();
    machine
        .spoiled()
        .forEach(pod -> api.delete(api.type("pods"), "default", pod, DeleteOptions.PLAIN));
  }

  /** What keeps pods from being made, from running or from going. */
  Set<String> obstacles() {
    var all = new TreeSet<>(machine.obstacles());
    all.addAll(additions.obstacles());
    return all;
  }
}
