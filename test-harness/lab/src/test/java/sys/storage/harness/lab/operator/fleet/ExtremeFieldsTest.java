package sys.storage.harness.lab.operator.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.lab.operator.fleet.Extremes.Extreme;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftUser;
import sys.storage.raftcluster.operator.process.watch.Unreadable;

/** Takes each field of the three resources to the ends of what its schema admits. */
@Tag("crowd")
@EnabledOnOs(OS.LINUX)
class ExtremeFieldsTest {

  private static final List<String> KINDS = List.of("RaftCluster", "RaftBackup", "RaftUser");
  private static final String NAMESPACE = "odd";
  private static final int UNPROCESSABLE = 422;
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  /**
   * Objects that were stored under an earlier CRD stay, so the operator must cope with them too.
   */
  private static String withoutClassLimits(String definition) {
    return definition.replaceAll("(?m)^ *(m..imum: -?214748364.|pattern: .*numkMGTPE.*)\n", "");
  }

  @Test
  void whateverTheDefinitionsAdmitCanBeRead(@TempDir Path directory) throws IOException {
    try (var fleet = new Fleet(directory, 512, UnaryOperator.identity())) {
      fleet.createNamespace(NAMESPACE);
      var unreadable = new TreeSet<String>();
      for (String kind : KINDS) {
        for (Extreme extreme : extremes(Fleet.definition(plural(kind)), "spec")) {
          admitted(fleet, kind, extreme.tree())
              .flatMap(Unreadable::why)
              .ifPresent(why -> unreadable.add(extreme.sort() + ": " + why));
        }
      }
      assertThat(unreadable).isEmpty();
    }
  }

  @Test
  void aHealthyClusterScalesBesideThem(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
      throws Exception {
    try (var fleet = new Fleet(directory, 512, ExtremeFieldsTest::withoutClassLimits)) {
      fleet.createNamespace(NAMESPACE);
      fleet.scaleReal(1);
      for (String kind : KINDS) {
        store(fleet, kind);
      }
      awaitVerdicts(fleet);
      fleet.scaleReal(3);
      assertThat(fleet.operator.log())
          .contains("RaftCluster affinity-beyondint cannot be read: spec.affinity");
      RaftCluster odd =
          fleet
              .client
              .resources(RaftCluster.class)
              .inNamespace(NAMESPACE)
              .withName("affinity-beyondint")
              .require();
      assertThat(odd.getStatus().conditions())
          .filteredOn(it -> it.getType().equals("Stalled") && it.getStatus().equals("True"))
          .singleElement()
          .matches(it -> it.getMessage().contains("spec.affinity"));

      fleet.operator.stop();
      for (String kind : KINDS) {
        spoilStatuses(fleet, kind);
      }
      fleet.operator.start();
      fleet.scaleReal(4);

      fleet.client.namespaces().withName(NAMESPACE).delete();
      fleet.awaitThat(
          "the namespace is gone",
          () -> fleet.client.namespaces().withName(NAMESPACE).get() == null);
    }
  }

  /** An object for each leaf would be thousands, so each top-level field has one for each sort. */
  private static void store(Fleet fleet, String kind) throws IOException {
    var specs = new TreeMap<String, JsonNode>();
    for (Extreme extreme : extremes(withoutClassLimits(Fleet.definition(plural(kind))), "spec")) {
      String field = extreme.path().replaceAll("^spec[.]|[.\\[].*", "").toLowerCase(Locale.ROOT);
      String name = field + "-" + extreme.sort();
      JsonNode spec =
          Extremes.merged(specs.getOrDefault(name, JSON.createObjectNode()), extreme.tree());
      if (admitted(fleet, kind, spec).isPresent()) {
        specs.put(name, spec);
      }
    }
    assertThat(specs).as(kind).isNotEmpty();
    specs.forEach((name, spec) -> fleet.client.raw(path(kind), "POST", object(kind, name, spec)));
    System.out.printf("test-fleet: %d %ss with extreme fields%n", specs.size(), kind);
  }

  private static void spoilStatuses(Fleet fleet, String kind) throws IOException {
    List<String> names = stored(fleet, kind).map(it -> it.at("/metadata/name").asText()).toList();
    List<Extreme> extremes = extremes(withoutClassLimits(Fleet.definition(plural(kind))), "status");
    var objects =
        fleet
            .client
            .genericKubernetesResources(ResourceDefinitionContext.fromResourceType(type(kind)))
            .inNamespace(NAMESPACE);
    int stored = 0;
    for (int i = 0; i < extremes.size(); i++) {
      try {
        objects
            .withName(names.get(i % names.size()))
            .subresource("status")
            .patch(MERGE, JSON.createObjectNode().set("status", extremes.get(i).tree()).toString());
        stored++;
      } catch (KubernetesClientException e) {
        assertThat(e.getCode()).as(e.getMessage()).isEqualTo(UNPROCESSABLE);
      }
    }
    assertThat(stored).as(kind).isGreaterThan(extremes.size() / 2);
  }

  private static void awaitVerdicts(Fleet fleet) {
    for (String kind : KINDS) {
      await("each %s has a condition".formatted(kind))
          .atMost(Duration.ofMinutes(1))
          .pollInterval(Duration.ofSeconds(2))
          .untilAsserted(() ->
              assertThat(stored(fleet, kind).filter(it -> it.at("/status/conditions").isEmpty()))
                  .map(it -> it.at("/metadata/name").asText())
                  .isEmpty());
    }
  }

  private static Stream<JsonNode> stored(Fleet fleet, String kind) {
    return fleet
        .client
        .getKubernetesSerialization()
        .unmarshal(fleet.client.raw(path(kind)), JsonNode.class)
        .get("items")
        .valueStream();
  }

  private static List<Extreme> extremes(String definition, String part) throws IOException {
    JsonNode schema =
        new YAMLMapper()
            .readTree(definition)
            .at("/spec/versions/0/schema/openAPIV3Schema/properties/" + part);
    return Extremes.of(schema, part).toList();
  }

  /** Returns the object as the operator would read it, if the API server would store it. */
  private static Optional<HasMetadata> admitted(Fleet fleet, String kind, JsonNode spec) {
    try {
      String answer =
          fleet.client.raw(path(kind) + "?dryRun=All", "POST", object(kind, "trial", spec));
      return Optional.of(fleet.client.getKubernetesSerialization().unmarshal(answer, type(kind)));
    } catch (KubernetesClientException e) {
      assertThat(e.getCode()).as(e.getMessage()).isEqualTo(UNPROCESSABLE);
      return Optional.empty();
    }
  }

  private static String object(String kind, String name, JsonNode spec) {
    ObjectNode object =
        JSON.createObjectNode().put("apiVersion", "storage.sys/v1").put("kind", kind);
    object.putObject("metadata").put("name", name);
    return object.set("spec", spec).toString();
  }

  private static Class<? extends HasMetadata> type(String kind) {
    return List.of(RaftCluster.class, RaftBackup.class, RaftUser.class).get(KINDS.indexOf(kind));
  }

  private static String plural(String kind) {
    return kind.toLowerCase(Locale.ROOT) + "s";
  }

  private static String path(String kind) {
    return "/apis/storage.sys/v1/namespaces/%s/%s".formatted(NAMESPACE, plural(kind));
  }
}
