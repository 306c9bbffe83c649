package sys.storage.raftcluster.operator.edits;

import static sys.storage.raftcluster.operator.edits.BackupStore.BACKUPS;
import static sys.storage.raftcluster.operator.edits.BackupStore.CLUSTERS;
import static sys.storage.raftcluster.operator.edits.BackupStore.PODS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sys.storage.harness.fixtures.NodeStatusBuilder;
import sys.storage.harness.fixtures.Statuses;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;
import sys.storage.raft.client.ConfigurationView;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.backup.RaftBackupReconciler;
import sys.storage.raftcluster.operator.backup.ScheduledBackups;
import sys.storage.raftcluster.operator.pass.loop.TestOperator;
import sys.storage.raftcluster.operator.pass.observe.MemberReports;
import sys.storage.raftcluster.operator.pass.report.ClusterEvent;
import sys.storage.raftcluster.operator.process.watch.Watched;
import sys.storage.raftcluster.operator.workload.BackupPods;

/**
 * The operator's backup controllers and a RaftCluster named demo, in virtual time. The cluster has
 * an hourly schedule and an archive. The test stands in for the main controller and the members.
 */
final class BackupWorld {

  static final String DEMO = "demo";

  private static final Instant START = Instant.parse("2020-01-01T00:10:00Z");
  private static final ConfigurationView CONFIGURATION =
      new ConfigurationView(1, true, List.of(), List.of(), List.of(), List.of());

  final BackupStore store = new BackupStore();
  Optional<String> missingKey = Optional.empty();
  final Set<BackupObstacle> obstacles = EnumSet.noneOf(BackupObstacle.class);
  final List<ClusterEvent> events = new ArrayList<>();
  final RecordedGauges figures = new RecordedGauges();

  /** The pods of other people, as they were created. */
  final Map<String, ObjectNode> foreign = new TreeMap<>();

  /** The UIDs of the pods that no kubelet runs or stops. */
  final Set<String> unattended = new HashSet<>();

  /** The pods that were refused in the last step. */
  final Set<String> refused = new TreeSet<>();

  final KubernetesClient client =
      InProcessHttp.client(store.api, new ApiCallFaults(), this::refusal);
  BackupKubelet kubelet = new BackupKubelet(this);
  String validSecret = "";
  int featureLevel;
  boolean mayReadNodes = true;

  /** Results that the operator was not allowed to record stay so after it gets the right. */
  boolean hadOldRoles;

  /** The version of each RaftBackup when the operator last had nothing to do for it. */
  private final Map<String, String> settled = new HashMap<>();

  private final Set<String> stamped = new HashSet<>();
  private final Map<String, HasMetadata> parsed = new HashMap<>();
  private MemberReports reports = new MemberReports();
  private Instant now = START;
  private int clusters;

  /** Begins anew. That is much faster than a new world, whose client must warm up. */
  BackupWorld reset() {
    store.clear();
    Stream.of(obstacles, events, refused, stamped, unattended).forEach(Collection::clear);
    Stream.of(foreign, settled, parsed, figures.values).forEach(Map::clear);
    kubelet = new BackupKubelet(this);
    reports = new MemberReports();
    validSecret = "keys";
    featureLevel = 10;
    hadOldRoles = false;
    now = START;
    clusters = 0;
    createCluster(
        BackupStore.yaml(
            """
            image: local/raft-node:latest
            replicas: 3
            resources: {requests: {cpu: 500m}, limits: {cpu: "1", memory: 384Mi}}
            backup:
              archive: true
              schedule: "0 * * * *"
              destination: {s3: {bucket: first, credentialsSecret: keys}}
            """));
    return this;
  }

  private void createCluster(JsonNode spec) {
    ObjectNode cluster = BackupStore.yaml("metadata: {name: demo}");
    cluster.set("spec", spec.deepCopy());
    store.create(CLUSTERS, cluster);
    newClusterId();
    stamp();
  }

  /** What a recovery from a lost majority does. */
  void newClusterId() {
    clusters++;
    store.edit(
        CLUSTERS,
        DEMO,
        it ->
            Json.child(it, "status")
                .put("clusterId", clusterId().toString())
                .put("configurationIndex", 1));
  }

  /** Deletes the RaftCluster, and applies its manifest again. */
  void recreateCluster(boolean orphan) {
    ObjectNode old = cluster();
    store.remove(CLUSTERS, DEMO);
    for (ObjectNode pod : store.all(PODS)) {
      if (orphan && Meta.isControlledBy(pod, old)) {
        store.edit(
            PODS, Meta.name(pod), it -> Json.child(it, "metadata").remove("ownerReferences"));
      }
    }
    clusters -= orphan ? 1 : 0; // The members stay, and so does their cluster ID.
    createCluster(old.path("spec"));
  }

  /** Creates each finished RaftBackup again without its status, and drops the conditions. */
  void dropStatuses() {
    for (ObjectNode old : store.all(BACKUPS)) {
      if (Set.of("Succeeded", "Failed").contains(Json.text(old, "status", "phase"))) {
        ObjectNode copy = old.deepCopy().retain("metadata", "spec");
        Json.child(copy, "metadata").retain("name", "labels", "annotations");
        store.remove(BACKUPS, Meta.name(old));
        store.create(BACKUPS, copy);
      }
    }
    store.edit(CLUSTERS, DEMO, it -> Json.child(it, "status").remove("conditions"));
    stamp();
  }

  /** Merges YAML into the spec. */
  void patch(String yaml) {
    store.edit(CLUSTERS, DEMO, it -> merge(Json.child(it, "spec"), BackupStore.yaml(yaml)));
  }

  private static void merge(ObjectNode into, JsonNode patch) {
    for (var field : patch.properties()) {
      if (field.getValue().isObject()) {
        merge(Json.child(into, field.getKey()), field.getValue());
      } else {
        into.set(field.getKey(), field.getValue());
      }
    }
  }

  /** Names another Secret, and revokes the key of the old one. */
  void changeSecret(String name) {
    validSecret = name;
    patch("backup: {destination: {s3: {credentialsSecret: %s}}}".formatted(name));
  }

  void order(String name, boolean allowUnconfirmed) {
    store.create(
        BACKUPS,
        BackupStore.yaml(
            "{metadata: {name: %s}, spec: {cluster: demo, allowUnconfirmed: %s}}"
                .formatted(name, allowUnconfirmed)));
    stamp();
  }

  /** Replaces any pod of this name with a pod that the operator does not own. */
  void runForeignPod(String name, String labels) {
    store.remove(PODS, name);
    store.create(
        PODS,
        BackupStore.yaml(
            "{metadata: {name: %s, labels: {%s}}, spec: {containers: [{name: sleep, image: busybox}]}}"
                .formatted(name, labels)));
    store.edit(
        PODS, name, it -> Json.child(it, "metadata").put("creationTimestamp", now.toString()));
    ObjectNode pod = store.find(PODS, name).orElseThrow();
    stamped.add(Meta.uid(pod));
    foreign.put(name, pod);
  }

  void removeObstacles() {
    hadOldRoles |= has(BackupObstacle.OLD_ROLES);
    obstacles.clear();
    foreign.keySet().forEach(name -> store.remove(PODS, name));
    foreign.clear();
  }

  /** Lets time pass. Then each pod makes one attempt, and the operator does its work. */
  void step(Duration time) {
    now = now.plus(time);
    refused.clear();
    collectGarbage();
    ownPods().stream().filter(it -> !unattended.contains(Meta.uid(it))).forEach(kubelet::run);
    reports.saw(typedCluster(), new MemberReports.Answers(now, members(), Optional.empty()));
    store.all(BACKUPS).forEach(backup -> reconcileBackup(Meta.name(backup)));
    try {
      var _ =
          new ScheduledBackups(
                  client,
                  caches(),
                  TestOperator.turns(),
                  (_, event) -> events.add(event),
                  reports,
                  figures,
                  () -> now)
              .reconcile(typedCluster());
    } catch (KubernetesClientException e) {
      expect(e);
    }
    stamp();
  }

  /** Takes steps of five seconds. */
  void steps(int count) {
    for (int step = 0; step < count; step++) {
      step(Duration.ofSeconds(5));
    }
  }

  /** Each change of a RaftBackup triggers another pass. */
  private void reconcileBackup(String name) {
    Optional<ObjectNode> found = store.find(BACKUPS, name);
    while (found.isPresent() && !Meta.resourceVersion(found.get()).equals(settled.get(name))) {
      ObjectNode before = found.get();
      try {
        Optional<Duration> delay =
            new RaftBackupReconciler(
                    client,
                    caches().backups(),
                    new Watched<>(ScheduledBackups::clusterOf),
                    TestOperator.turns(),
                    (_, event) -> events.add(event),
                    () -> now)
                .reconcile(typed(before, RaftBackup.class));
        stamp();
        found = store.find(BACKUPS, name);
        if (delay.isEmpty()) {
          found.ifPresent(it -> settled.put(name, Meta.resourceVersion(it)));
        } else if (found.equals(Optional.of(before)) || delay.orElseThrow().toMillis() > 1_000) {
          return;
        }
      } catch (KubernetesClientException e) {
        expect(e);
        return;
      }
    }
  }

  /** The SDK repeats a pass that a refusal has ended. No other error is expected. */
  private static void expect(KubernetesClientException error) {
    if (error.getCode() != 403) {
      throw error;
    }
  }

  private void collectGarbage() {
    Set<String> owners =
        Stream.concat(store.all(CLUSTERS).stream(), store.all(BACKUPS).stream())
            .map(Meta::uid)
            .collect(Collectors.toSet());
    for (ObjectNode pod : store.all(PODS)) {
      if ((Meta.isDeleting(pod) && !unattended.contains(Meta.uid(pod)))
          || Meta.controllerOf(pod)
              .filter(it -> !owners.contains(Json.text(it, "uid")))
              .isPresent()) {
        store.remove(PODS, Meta.name(pod));
      }
    }
  }

  /** Gives new objects the virtual time, and new pods their sidecar. */
  void stamp() {
    for (String plural : List.of(CLUSTERS, BACKUPS, PODS)) {
      for (ObjectNode object : store.all(plural)) {
        if (stamped.add(Meta.uid(object))) {
          store.edit(
              plural,
              Meta.name(object),
              it -> {
                Json.child(it, "metadata").put("creationTimestamp", now.toString());
                if (plural.equals(PODS) && has(BackupObstacle.SIDECARS)) {
                  Json.list(Json.child(it, "spec"), "containers")
                      .insertObject(0)
                      .put("name", "proxy")
                      .put("image", "proxy");
                }
              });
        }
      }
    }
  }

  private Optional<String> refusal(String method, String path, String body) {
    if (!mayReadNodes && path.contains("/nodes")) {
      return Optional.of("cannot list nodes");
    }
    if (method.equals("POST") && path.endsWith("/pods")) {
      ObjectNode pod = BackupStore.json(body);
      JsonNode resources = BackupKubelet.container(pod).path("resources");
      if (has(BackupObstacle.FULL_QUOTA)) {
        refused.add(Meta.name(pod));
        return Optional.of("exceeded quota: q");
      }
      return refuse(
              BackupObstacle.CPU_QUOTA,
              !resources.path("limits").has("cpu"),
              "must specify limits.cpu")
          .or(() ->
              refuse(
                  BackupObstacle.LIMIT_RANGE,
                  !resources.at("/requests/cpu").asText().equals("500m"),
                  "minimum cpu usage per Container is 500m"));
    }
    return refuse(
            BackupObstacle.OBJECT_QUOTA,
            method.equals("POST") && path.endsWith("/raftbackups"),
            "exceeded quota: count")
        .or(() ->
            refuse(
                BackupObstacle.UNDELETABLE_PODS,
                method.equals("DELETE") && path.contains("/pods/"),
                "the webhook keeps pods"))
        .or(() ->
            refuse(
                BackupObstacle.OLD_ROLES,
                method.equals("PATCH") && path.matches(".*/raftbackups/[^/]+"),
                "cannot patch raftbackups"));
  }

  private Optional<String> refuse(BackupObstacle obstacle, boolean concerned, String why) {
    return concerned && has(obstacle) ? Optional.of(why) : Optional.empty();
  }

  private List<NodeStatus> members() {
    if (!membersAnswer()) {
      return List.of();
    }
    var member =
        new NodeStatusBuilder(new Member("demo-0", clusterId()), NodeStatus.ACTIVE, "follower")
            .cluster(Optional.of(clusterId()), CONFIGURATION)
            .revision(7)
            .level(featureLevel, featureLevel)
            .build();
    return List.of(
        kubelet
            .archived
            .filter(it -> featureLevel >= 10 && it.folder().equals(folder()))
            .map(it ->
                Statuses.withArchive(
                    member,
                    new NodeStatus.Archive(
                        it.archiver(),
                        it.until().toString(),
                        Duration.between(it.until(), now).toMillis(),
                        missingKey)))
            .orElse(member));
  }

  private ScheduledBackups.Caches caches() {
    return new ScheduledBackups.Caches(
        new Listed<>(() -> Stream.of(typedCluster()), _ -> DEMO),
        new Listed<>(() -> all(BACKUPS, RaftBackup.class), it -> it.getSpec().cluster()),
        new Listed<>(
            () ->
                all(PODS, Pod.class)
                    .filter(it -> it.getMetadata().getLabels().containsKey(BackupPods.LABEL)),
            ScheduledBackups::clusterOf));
  }

  private <T extends HasMetadata> Stream<T> all(String plural, Class<T> type) {
    return store.all(plural).stream().map(it -> typed(it, type));
  }

  private <T extends HasMetadata> T typed(ObjectNode document, Class<T> type) {
    return type.cast(
        parsed.computeIfAbsent(
            Meta.resourceVersion(document),
            _ -> client.getKubernetesSerialization().convertValue(document, type)));
  }

  RaftCluster typedCluster() {
    return typed(cluster(), RaftCluster.class);
  }

  ObjectNode cluster() {
    return store.find(CLUSTERS, DEMO).orElseThrow();
  }

  List<ObjectNode> ownPods() {
    return store.all(PODS).stream().filter(it -> !foreign.containsKey(Meta.name(it))).toList();
  }

  /** A condition of the cluster as {@code STATUS REASON: MESSAGE}; empty if it is absent. */
  String condition(String type) {
    return condition(cluster(), type);
  }

  static String condition(JsonNode object, String type) {
    return Json.stream(object.at("/status/conditions"))
        .filter(it -> Json.text(it, "type").equals(type))
        .map(it ->
            "%s %s: %s"
                .formatted(
                    Json.text(it, "status"), Json.text(it, "reason"), Json.text(it, "message")))
        .findFirst()
        .orElse("");
  }

  boolean has(BackupObstacle obstacle) {
    return obstacles.contains(obstacle);
  }

  boolean isHibernated() {
    return cluster().at("/spec/replicas").asInt() == 0;
  }

  boolean membersAnswer() {
    return !isHibernated() && !has(BackupObstacle.SILENT_MEMBERS);
  }

  UUID clusterId() {
    return new UUID((long) clusters << 32, 1);
  }

  String folder() {
    return "demo-" + clusterId().toString().substring(0, 8);
  }

  Instant now() {
    return now;
  }
}
