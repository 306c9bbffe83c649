package sys.storage.raftcluster.operator.edits;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.HashMap;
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
import sys.storage.harness.kubernetes.api.resource.ResourceType;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;
import sys.storage.raftcluster.operator.model.Members;

/**
 * Scheduler and kubelet of one machine, without processes: a pod runs unless its specification says
 * something that would keep a real one from running.
 */
final class Machine {

  static final String IMAGE = "local/raft-node:latest";
  private static final WriteOptions WRITE = WriteOptions.by("kubelet");
  private static final String SUBNET = "10.0.0.";

  /** What the API server was told last of each pod, by UID. */
  private final Map<String, String> reported = new HashMap<>();

  private final ResourceApi api;
  private final Members members;

  Machine(ResourceApi api, Members members) {
    this.api = api;
    this.members = members;
  }

  /** The pod that has an address. */
  static String podAt(String address) {
    return "demo-" + address.substring(SUBNET.length());
  }

  /** Ends what is deleted, and starts what can run; returns the UIDs of those that do. */
  SortedMap<Integer, String> run() {
    runProbes();
    SortedMap<Integer, String> running = new TreeMap<>();
    for (ObjectNode pod : pods()) {
      if (Meta.isDeleting(pod)) {
        api.delete(
            api.type("pods"),
            "default",
            Meta.name(pod),
            DeleteOptions.immediately().withUid(Meta.uid(pod)));
      } else if (obstacle(pod).isEmpty()) {
        running.put(ordinal(pod), Meta.uid(pod));
      }
    }
    return running;
  }

  /** A volume probe ends as soon as its claim is bound. */
  private void runProbes() {
    ResourceType type = api.type("pods");
    for (ObjectNode pod :
        api.list(type, Optional.of("default"), it -> Meta.name(it).startsWith("demo-probe-"))
            .documents()) {
      if (Meta.isDeleting(pod)) {
        api.delete(type, "default", Meta.name(pod), DeleteOptions.immediately());
      } else if (isBound(Meta.name(pod) + "-data")) {
        api.modify(
            type,
            "default",
            Meta.name(pod),
            Part.STATUS,
            object -> {
              Json.child(object, "status").put("phase", "Succeeded");
              return object;
            },
            WRITE);
      }
    }
  }

  /** Tells the API server how the pods are. */
  void report(Instant now) {
    for (ObjectNode pod : pods()) {
      Optional<String> obstacle = obstacle(pod);
      boolean ready = obstacle.isEmpty() && members.serves(ordinal(pod));
      String state = obstacle.orElse(ready ? "ready" : "runs");
      if (state.equals(reported.put(Meta.uid(pod), state))) {
        continue;
      }
      api.modify(
          api.type("pods"),
          "default",
          Meta.name(pod),
          Part.STATUS,
          object -> {
            ObjectNode status = Json.child(object, "status");
            if (obstacle.isPresent()) {
              stays(status, pod, obstacle.get(), now);
            } else {
              runs(status, pod, ready, now);
            }
            return object;
          },
          WRITE);
    }
  }

  private List<ObjectNode> pods() {
    return api.list(
            api.type("pods"),
            Optional.of("default"),
            pod -> Meta.name(pod).matches("demo-[0-9]{1,2}"))
        .documents();
  }

  private static int ordinal(JsonNode pod) {
    return Integer.parseInt(Meta.name(pod).substring("demo-".length()));
  }

  /** What keeps pods from running, in the words of their machine. */
  Set<String> obstacles() {
    var all = new TreeSet<String>();
    pods().forEach(pod -> obstacle(pod).ifPresent(all::add));
    return all;
  }

  /** Names of the pods that cannot run as they are. */
  List<String> spoiled() {
    return pods().stream().filter(pod -> obstacle(pod).isPresent()).map(Meta::name).toList();
  }

  private Optional<String> obstacle(JsonNode pod) {
    JsonNode spec = pod.path("spec");
    if (!spec.path("nodeSelector").isEmpty()) {
      return Optional.of("node(s) didn't match Pod's node affinity/selector");
    }
    if (!Json.text(spec, "schedulerName").equals("default-scheduler")) {
      return Optional.of("no scheduler of this name");
    }
    for (JsonNode container : spec.path("containers")) {
      if (!Json.text(container, "image").equals(IMAGE)) {
        return Optional.of("image " + Json.text(container, "image"));
      }
    }
    return Json.stream(spec.path("volumes"))
        .map(volume -> Json.text(volume, "persistentVolumeClaim", "claimName"))
        .filter(name -> !name.isEmpty() && !isBound(name))
        .findFirst()
        .map("persistentvolumeclaim \"%s\" is not bound"::formatted);
  }

  private boolean isBound(String claim) {
    return api.find(api.type("persistentvolumeclaims"), "default", claim)
        .filter(found -> Json.text(found, "status", "phase").equals("Bound"))
        .isPresent();
  }

  private static void stays(ObjectNode status, ObjectNode pod, String obstacle, Instant now) {
    status.put("phase", "Pending").remove("podIP");
    boolean pulls = obstacle.startsWith("image ");
    condition(status, "PodScheduled", pulls, now, "Unschedulable", obstacle);
    condition(status, "Ready", false, now, "ContainersNotReady", "");
    if (pulls) {
      String image = obstacle.substring("image ".length());
      String name =
          Json.stream(pod.path("spec").path("containers"))
              .filter(it -> Json.text(it, "image").equals(image))
              .map(it -> Json.text(it, "name"))
              .findFirst()
              .orElseThrow();
      ObjectNode container =
          status
              .putArray("containerStatuses")
              .addObject()
              .put("name", name)
              .put("image", image)
              .put("imageID", "")
              .put("restartCount", 0)
              .put("ready", false);
      Json.child(container, "state", "waiting")
          .put("reason", "ImagePullBackOff")
          .put("message", obstacle);
    }
  }

  private static void runs(ObjectNode status, JsonNode pod, boolean ready, Instant now) {
    status.put("phase", "Running").put("podIP", SUBNET + ordinal(pod));
    status.remove("containerStatuses");
    condition(status, "PodScheduled", true, now, "", "");
    condition(status, "Ready", ready, now, "ContainersNotReady", "");
  }

  private static void condition(
      ObjectNode status, String type, boolean holds, Instant now, String reason, String message) {
    ObjectNode condition =
        Json.stream(Json.list(status, "conditions"))
            .filter(it -> Json.text(it, "type").equals(type))
            .map(ObjectNode.class::cast)
            .findFirst()
            .orElseGet(() -> Json.list(status, "conditions").addObject().put("type", type));
    String value = holds ? "True" : "False";
    if (!Json.text(condition, "status").equals(value)) {
      condition.put("status", value).put("lastTransitionTime", now.toString());
    }
    if (holds) {
      condition.remove("reason");
      condition.remove("message");
    } else {
      condition.put("reason", reason).put("message", message);
    }
  }
}
