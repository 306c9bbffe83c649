package sys.storage.raftcluster.operator.edits;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;

/** Runs the backup, drill and archive pods, and knows what they have really achieved. */
final class BackupKubelet {

  /** A backup or a drill that has really succeeded. */
  record CompletedRun(String folder, String name, Instant at, boolean confirmed) {}

  /** The archive has all writes of a cluster ID up to a time, in a bucket. */
  record Archived(String folder, String store, String archiver, Instant until) {}

  final List<CompletedRun> backups = new ArrayList<>();
  final List<CompletedRun> drills = new ArrayList<>();

  /**
   * The backups that succeeded after they were given up, because their pod could not be deleted.
   */
  final Set<String> late = new HashSet<>();

  Optional<Archived> archived = Optional.empty();

  /** More fields for the results of backups, each with a leading comma. */
  String moreResult = "";

  private final BackupWorld world;

  BackupKubelet(BackupWorld world) {
    this.world = world;
  }

  static JsonNode container(JsonNode pod) {
    return Json.stream(pod.at("/spec/containers"))
        .filter(it -> Json.text(it, "name").equals("raft-node"))
        .findFirst()
        .orElseThrow();
  }

  static String argument(JsonNode pod, String name) {
    return Json.stream(container(pod).path("args"))
        .map(JsonNode::asText)
        .filter(it -> it.startsWith(name + "="))
        .map(it -> it.substring(name.length() + 1))
        .findFirst()
        .orElse("");
  }

  /** The value of a variable, or the name of the Secret that it comes from. */
  static String variable(JsonNode pod, String name) {
    return Json.stream(container(pod).path("env"))
        .filter(it -> Json.text(it, "name").equals(name))
        .map(it -> Json.text(it, "value") + Json.text(it, "valueFrom", "secretKeyRef", "name"))
        .findFirst()
        .orElse("");
  }

  /** Gives a pod one attempt. */
  void run(ObjectNode pod) {
    JsonNode before = status(pod);
    if (before.at("/state/terminated/exitCode").asInt(1) == 0) {
      return;
    }
    String secret = variable(pod, "AWS_ACCESS_KEY_ID");
    String command = container(pod).at("/args/0").asText();
    boolean callsMembers = !command.equals("try-backup");
    if (world.has(BackupObstacle.MISSING_SECRET) && !before.at("/state").has("running")) {
      ObjectNode state = Json.object();
      state
          .putObject("waiting")
          .put("reason", "CreateContainerConfigError")
          .put("message", "secret \"%s\" not found".formatted(secret));
      report(pod, state);
    } else if (!secret.equals(world.validSecret)) {
      exit(pod, 1, "InvalidAccessKeyId");
    } else if (callsMembers && !world.membersAnswer()) {
      exit(pod, 1, "no member answers");
    } else if (world.has(BackupObstacle.HANGING_STORE)) {
      keepRunning(pod);
    } else {
      switch (command) {
        case "backup" -> backUp(pod);
        case "try-backup" -> drill(pod);
        case "archive" -> archive(pod);
        default -> keepRunning(pod);
      }
    }
  }

  private void backUp(ObjectNode pod) {
    boolean confirmed = !world.has(BackupObstacle.NO_QUORUM);
    if (!confirmed && !variable(pod, "RAFT_BACKUP_ALLOW_UNCONFIRMED").equals("true")) {
      exit(pod, 1, "no majority confirms the backup");
      return;
    }
    String name = argument(pod, "--name");
    if (world
        .store
        .find(BackupStore.BACKUPS, name)
        .filter(it -> Json.text(it, "status", "phase").equals("Failed"))
        .isPresent()) {
      late.add(name);
    }
    backups.add(new CompletedRun(world.folder(), name, world.now(), confirmed));
    exit(
        pod,
        0,
        "{\"name\": \"%s/%s\", \"revision\": 7, \"confirmed\": %s%s}"
            .formatted(world.folder(), name, confirmed, moreResult));
  }

  private void drill(ObjectNode pod) {
    List<String> parts = List.of(argument(pod, "--backup").split("/", 2));
    drills.add(new CompletedRun(parts.getFirst(), parts.getLast(), world.now(), true));
    exit(pod, 0, "{\"good\": true, \"text\": \"revision 7\"}");
  }

  private void archive(ObjectNode pod) {
    keepRunning(pod);
    if (!world.has(BackupObstacle.NO_QUORUM)) {
      archived =
          Optional.of(
              new Archived(
                  world.folder(),
                  argument(pod, "--store"),
                  variable(pod, "RAFT_ARCHIVER_ID"),
                  world.now()));
    }
  }

  private void keepRunning(ObjectNode pod) {
    if (!status(pod).at("/state").has("running")) {
      report(pod, running());
    }
  }

  private ObjectNode running() {
    ObjectNode state = Json.object();
    state.putObject("running").put("startedAt", world.now().toString());
    return state;
  }

  void exit(ObjectNode pod, int code, String words) {
    ObjectNode state = Json.object();
    state
        .putObject("terminated")
        .put("exitCode", code)
        .put("message", words)
        .put("finishedAt", world.now().toString());
    report(pod, state);
  }

  private static JsonNode status(JsonNode pod) {
    return Json.stream(pod.at("/status/containerStatuses"))
        .filter(it -> Json.text(it, "name").equals("raft-node"))
        .findFirst()
        .orElseGet(Json::object);
  }

  /** The phase stays Running, as it does beside a sidecar, and for a moment without one. */
  private void report(ObjectNode pod, ObjectNode state) {
    JsonNode before = status(pod);
    boolean restarts = before.at("/state").has("terminated");
    ObjectNode status = Json.object().put("phase", "Running");
    var containers = status.putArray("containerStatuses");
    if (pod.at("/spec/containers").size() > 1) {
      containers.addObject().put("name", "proxy").set("state", running());
    }
    ObjectNode own = containers.addObject().put("name", "raft-node");
    own.put("restartCount", before.path("restartCount").asInt() + (restarts ? 1 : 0));
    own.set("state", state);
    if (restarts || before.has("lastState")) {
      own.set("lastState", before.path(restarts ? "state" : "lastState"));
    }
    world.store.edit(BackupStore.PODS, Meta.name(pod), it -> it.set("status", status));
  }
}
