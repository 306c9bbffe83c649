package sys.storage.harness.lab.repository.manifests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Renders the chart of a cluster with Helm's own library. */
class ClusterChartTest {

  private static final Path ROOT = Path.of(System.getProperty("project.root"));
  private static final Path CHART = ROOT.resolve("charts/raftcluster");
  private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();
  private static final String CLUSTER = "RaftCluster";
  private static final String CLAIM = "PersistentVolumeClaim";

  private final Path valuesFile;

  ClusterChartTest(@TempDir Path directory) {
    valuesFile = directory.resolve("values.yaml");
  }

  @Test
  void theChartPassesHelmsLint() {
    LintResult result = new Helm(CHART).lint().strict().call();
    assertThat(result.isFailed()).as(result.getMessages().toString()).isFalse();
  }

  @Test
  void theDefaultsGiveTheProductionExample() throws IOException {
    List<JsonNode> example = objects(Files.readString(ROOT.resolve("examples/production.yaml")));
    assertThat(render("image: {architecture: amd64}").stream().map(ClusterChartTest::essence))
        .containsExactlyInAnyOrderElementsOf(
            example.stream().map(ClusterChartTest::essence).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"raftcluster", "raftcluster-operator"})
  void eachChartHasTheVersionOfTheProject(String name) throws IOException {
    JsonNode chart = read("charts/" + name + "/Chart.yaml");
    assertThat(chart.path("appVersion")).isEqualTo(chart.path("version"));
    assertThat(Files.readAllLines(ROOT.resolve("pom.xml")))
        .contains("  <version>" + chart.path("version").asText() + "</version>");
  }

  @Test
  void theSchemaAdmitsExactlyTheFieldsOfTheResource() throws IOException {
    JsonNode resource =
        read("manifests/crd/raftclusters.storage.sys.yaml")
            .at("/spec/versions/0/schema/openAPIV3Schema");
    assertThat(specFields(read("charts/raftcluster/values.schema.json")))
        .as("the fields of spec in charts/raftcluster/values.schema.json")
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(specFields(resource));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          spec: {replicas: 0}                        | /spec/replicas                  | 0
          spec: {retainStorage: true}                | /spec/retainStorage             | true
          spec: {backup: {archive: false}}           | /spec/backup/archive            | false
          spec: {restoreFrom: {revision: 123456789}} | /spec/restoreFrom/revision      | 123456789
          spec: {clientService: {type: NodePort}}    | /spec/clientService/type        | "NodePort"
          spec: {tls: {secretName: own}}             | /spec/tls | {"secretName":"own"}
          spec: {tls: null, access: open}                          | /spec/tls                       | ''
          spec: {tls: null, access: open}      | /spec/podAnnotations/prometheus.io~1scheme          | "http"
          spec: {metricsPort: 2381} | /spec/podAnnotations/prometheus.io~1scheme       | "https"
          spec: {metricsPort: 2381, podAnnotations: {prometheus.io/port: "2381"}} | /spec/podAnnotations/prometheus.io~1scheme | "http"
          spec: {tls: false, access: open} | /spec/tls | ''
          spec: {healing: false} | /spec/healing | ''
          spec: {resources: false} | /spec/resources | ''
          spec: {env: false} | /spec/env | ''
          spec: {podAnnotations: false} | /spec/podAnnotations | ''
          spec: {backup: {retention: false}} | /spec/backup/retention | ''
          spec: {resources: {limits: false}} | /spec/resources/limits | ''
          spec: {podAnnotations: null}               | /spec/podAnnotations            | ''
          spec: {replicaOf: null}                    | /spec/replicaOf                 | ''
          spec: {resources: null}                    | /spec/resources                 | ''
          spec: {resources: {limits: {memory: 1Gi}}} | /spec/resources/requests/memory | "1Gi"
          spec: {resources: {requests: {memory: 1G}}}| /spec/resources/requests/memory | "1G"
          spec: {topologySpreadConstraints: []}      | /spec/topologySpreadConstraints | []
          spread: false                              | /spec/topologySpreadConstraints | ''
          spec: {image: own}                         | /spec/image                     | "own"
          image: {repository: own, tag: v2}          | /spec/image                     | "own:v2"
          image: {architecture: ""}                  | /spec/affinity                  | ''
          spec: {backup: {destination: {encryption: {keySecret: k}}}} | /spec/backup/destination | {"encryption":{"keySecret":"k"},"persistentVolumeClaim":{"claimName":"production-backups"}}
          annotations: {note: text}                  | /metadata/annotations/note      | "text"
          labels: {team: shop}                       | /metadata/labels/team           | "shop"
          """)
  void aValueReachesTheResource(String values, String pointer, String json) throws IOException {
    assertThat(only(CLUSTER, render(values)).at(pointer).toString()).isEqualTo(json);
  }

  @Test
  void turningTlsOffNeedsOpenAccess() {
    assertThatThrownBy(() -> render("spec: {tls: false}")).hasMessageContaining("spec.access=open");
  }

  @Test
  void podsRunOnTheArchitectureThatWasBuilt(@TempDir Path copy) throws IOException {
    try (var files = Files.walk(CHART)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, copy.resolve(CHART.relativize(file)));
      }
    }
    Path record = copy.resolve("built-architecture");
    Files.deleteIfExists(record);
    assertThat(new Helm(copy).template().withKubeVersion("1.34.0").call())
        .doesNotContain("kubernetes.io/arch");
    assertThat(
            new Helm(copy)
                .template()
                .withKubeVersion("1.34.0")
                .set("image.repository", "own")
                .call())
        .contains("- amd64");

    Files.writeString(record, "arm64\n");
    assertThat(new Helm(copy).template().withKubeVersion("1.34.0").call()).contains("- arm64");
  }

  @Test
  void aNameReplacesThatOfTheReleaseEverywhere() throws IOException {
    assertThat(render("name: orders").toString())
        .isEqualTo(render("").toString().replace("production", "orders"));
  }

  @Test
  void uninstallingKeepsTheDataAndTheBackups() throws IOException {
    List<JsonNode> objects = render("");

    JsonNode annotations = only(CLAIM, objects).at("/metadata/annotations");
    assertThat(annotations.path("helm.sh/resource-policy").asText()).isEqualTo("keep");
    assertThat(annotations.path("argocd.argoproj.io/sync-options").asText())
        .contains("Prune=false", "Delete=false");
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", "false", "{destination: {s3: {bucket: own}}}"})
  void thereIsNoClaimUnlessBackupsNeedIt(String backup) throws IOException {
    assertThat(render("spec: {backup: " + backup + "}").toString())
        .contains(CLUSTER)
        .doesNotContainIgnoringCase(CLAIM);
  }

  @ParameterizedTest
  @CsvSource({
    "replicas: 5, replicas",
    "spec: {retainStorge: true}, retainStorge",
    "name: Orders, name",
    "backupClaim: {size: large}, size"
  })
  void theSchemaRefusesATypingError(String values, String field) {
    assertThatThrownBy(() -> render(values)).hasMessageContainingAll("schema", field);
  }

  @Test
  void theNotesSayHowToConnect() throws IOException {
    assertThat(notes("spec: {auth: {rootPasswordSecret: {name: login, key: root.txt}}}"))
        .contains(
            "https://production-client.shop.svc:2379",
            "get configmap production-raft-ca",
            "get secret login -o jsonpath='{.data.root\\.txt}'");
    assertThat(notes("{}"))
        .contains("production-raft-root", "port-forward")
        .doesNotContain("ca.crt");
    assertThat(notes("spec: {tls: null, access: open}"))
        .contains("http://production-client.shop.svc:2379", "This release is open")
        .doesNotContain("ca.crt");
  }

  private String notes(String values) throws IOException {
    return new Helm(CHART)
        .install()
        .clientOnly()
        .dryRun()
        .withKubeVersion("1.34.0")
        .withName("production")
        .withNamespace("shop")
        .withValuesFile(Files.writeString(valuesFile, values))
        .call()
        .getOutput();
  }

  private List<JsonNode> render(String values) throws IOException {
    return objects(
        new Helm(CHART)
            .template()
            .withKubeVersion("1.34.0")
            .withName("production")
            .withValuesFile(Files.writeString(valuesFile, values))
            .call());
  }

  private static List<JsonNode> essence(JsonNode object) {
    return List.of(object.path("kind"), object.at("/metadata/name"), object.path("spec"));
  }

  private static List<String> specFields(JsonNode schema) {
    return schema
        .at("/properties/spec/properties")
        .propertyStream()
        .map(Map.Entry::getKey)
        .toList();
  }

  private static JsonNode read(String file) throws IOException {
    return SERIALIZATION.unmarshal(Files.readString(ROOT.resolve(file)), JsonNode.class);
  }

  private static List<JsonNode> objects(String yaml) {
    return Arrays.stream(yaml.split("(?m)^---$", -1))
        .filter(document -> document.contains("\nkind:"))
        .map(document -> SERIALIZATION.unmarshal(document, JsonNode.class))
        .toList();
  }

  private static JsonNode only(String kind, List<JsonNode> objects) {
    return objects.stream()
        .filter(object -> object.path("kind").asText().equals(kind))
        .findFirst()
        .orElseThrow();
  }
}
