package sys.storage.raftcluster.operator.edits;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import sys.storage.harness.kubernetes.api.ResourceApi;
import sys.storage.harness.kubernetes.api.resource.ResourceType;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.LabelSelector;
import sys.storage.harness.kubernetes.json.Meta;

/**
 * Whether members find each other, clients find members, and disks are safe, as Kubernetes reads
 * the objects. Nothing here is the operator's own idea of them.
 */
final class Fitness {

  private final ResourceApi api;

  Fitness(ResourceApi api) {
    this.api = api;
  }

  /** The first fault of the objects of a cluster that should be at rest. */
  Optional<String> fault(int replicas, int gibibytes) {
    List<ObjectNode> pods = IntStream.range(0, replicas).mapToObj(this::pod).toList();
    return service("demo-peers", pods, Map.of("peer", 9000, "admin", 9090), true)
        .or(() -> service("demo-client", pods, Map.of("client", 8080, "etcd", 2379), false))
        .or(() -> budget(pods))
        .or(this::secret)
        .or(() ->
            IntStream.range(0, replicas)
                .mapToObj(ordinal -> claim(ordinal, gibibytes))
                .flatMap(Optional::stream)
                .findFirst());
  }

  private ObjectNode pod(int ordinal) {
    return api.find(api.type("pods"), "default", "demo-" + ordinal).orElseGet(Json::object);
  }

  private Optional<String> service(
      String name, List<ObjectNode> pods, Map<String, Integer> ports, boolean peers) {
    Optional<ObjectNode> found = api.find(api.type("services"), "default", name);
    if (found.isEmpty()) {
      return Optional.of("there is no Service " + name);
    }
    JsonNode spec = found.get().path("spec");
    if (!selects(spec.path("selector"), pods)) {
      return Optional.of("Service %s selects %s".formatted(name, spec.path("selector")));
    }
    if (peers
        && !(Json.text(spec, "clusterIP").equals("None")
            && spec.path("publishNotReadyAddresses").asBoolean())) {
      return Optional.of("members do not find each other by Service " + name);
    }
    return ports.entrySet().stream()
        .filter(port -> !serves(spec, port.getKey(), port.getValue()))
        .findFirst()
        .map(port -> "Service %s lacks port %s: %s".formatted(name, port, spec.path("ports")));
  }

  /** Pods call their ports by the same names. */
  private static boolean serves(JsonNode spec, String name, int port) {
    return Json.stream(spec.path("ports"))
        .anyMatch(it ->
            it.path("port").asInt() == port
                && (it.path("targetPort").asText().equals(name)
                    || it.path("targetPort").asInt() == port));
  }

  private static boolean selects(JsonNode selector, List<ObjectNode> pods) {
    return !selector.isEmpty()
        && pods.stream()
            .allMatch(
                pod -> Meta.labels(pod).entrySet().containsAll(Meta.strings(selector).entrySet()));
  }

  private Optional<String> budget(List<ObjectNode> pods) {
    ResourceType type = api.type("poddisruptionbudgets");
    JsonNode spec =
        api.find(type, "default", "demo").map(it -> it.path("spec")).orElseGet(Json::object);
    int wanted = Math.max(1, (pods.size() - 1) / 2);
    LabelSelector selector = LabelSelector.of(spec.path("selector"));
    return spec.path("minAvailable").asInt(-1) == pods.size() - wanted
            && !selector.requirements().isEmpty()
            && pods.stream().map(Meta::labels).allMatch(selector)
        ? Optional.empty()
        : Optional.of("the budget is " + spec);
  }

  /** People and members read different keys: members must take what people name. */
  private Optional<String> secret() {
    JsonNode data =
        api.find(api.type("secrets"), "default", "demo-raft-admin")
            .map(it -> it.path("data"))
            .orElseGet(Json::object);
    String secret = decoded(data, "secret");
    return secret.length() > 30 && decoded(data, "accepted").lines().anyMatch(secret::equals)
        ? Optional.empty()
        : Optional.of("the secret does not open the admin API");
  }

  private static String decoded(JsonNode data, String key) {
    return new String(Base64.getDecoder().decode(Json.text(data, key)), UTF_8);
  }

  private Optional<String> claim(int ordinal, int gibibytes) {
    String name = "data-demo-" + ordinal;
    Optional<ObjectNode> found = api.find(api.type("persistentvolumeclaims"), "default", name);
    if (found.isEmpty() || Meta.isDeleting(found.get())) {
      return Optional.of("claim %s is deleted".formatted(name));
    }
    List<String> owners =
        Json.stream(Json.at(found.get(), "metadata", "ownerReferences"))
            .map(owner -> Json.text(owner, "kind"))
            .filter(kind -> kind.equals("RaftCluster") || kind.equals("StatefulSet"))
            .toList();
    String size = Json.text(found.get(), "spec", "resources", "requests", "storage");
    if (!owners.isEmpty()) {
      return Optional.of("claim %s goes with %s".formatted(name, owners));
    }
    if (Json.at(found.get(), "metadata", "annotations", "storage.sys/raftcluster-uid")
        .isMissingNode()) {
      return Optional.of("claim %s belongs to nobody".formatted(name));
    }
    return Json.text(found.get(), "metadata", "labels", "storage.sys/cluster").equals("demo")
        ? gibibytes(size) >= gibibytes
            ? Optional.empty()
            : Optional.of("claim %s has %s".formatted(name, size))
        : Optional.of("claim %s has lost its label".formatted(name));
  }

  private static double gibibytes(String size) {
    return io.fabric8.kubernetes.api.model.Quantity.parse(size).getNumericalAmount().doubleValue()
        / (1 << 30);
  }
}
