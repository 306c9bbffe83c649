package sys.storage.harness.lab.repository.manifests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import com.marcnuri.helm.TemplateCommand;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBinding;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** By Helm itself. */
class HelmChartTest {

  private static final Path ROOT = Path.of(System.getProperty("project.root"));
  private static final Path CHART = ROOT.resolve("charts/raftcluster-operator");
  private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();
  private static final String NAME = "raftcluster-operator";

  @Test
  void helmFindsNothingToComplainOf() {
    LintResult result = new Helm(CHART).lint().strict().call();
    assertThat(result.isFailed()).as(result.getMessages().toString()).isFalse();
  }

  @Test
  void theTagIsTheChartsVersion() {
    assertThat(template().call()).containsPattern("raft-operator:\\d+\\.\\d+");
  }

  @Test
  void theChartInstallsTheSameOperatorAsTheManifests() {
    List<HasMetadata> chart = rendered(template().set("image.tag", "latest"));
    assertThat(only(Deployment.class, chart).getSpec().getTemplate().getSpec())
        .usingRecursiveComparison()
        .ignoringFields("containers.env")
        .isEqualTo(only(Deployment.class, manifests()).getSpec().getTemplate().getSpec());
    assertThat(only(ClusterRole.class, chart).getRules())
        .isEqualTo(only(ClusterRole.class, manifests()).getRules());
    assertThat(only(Role.class, chart).getRules())
        .isEqualTo(only(Role.class, manifests()).getRules());
    assertThat(only(ClusterRoleBinding.class, chart).getRoleRef().getName())
        .as("two installations have a ClusterRole each")
        .isEqualTo(only(ClusterRole.class, chart).getMetadata().getName())
        .isEqualTo("raftcluster-system-" + NAME);
  }

  @Test
  void watchedNamespacesAreTheOnlyOnesThatTheOperatorMayTouch() {
    List<HasMetadata> chart =
        rendered(template().set("watchNamespaces[0]", "one").set("watchNamespaces[1]", "two"));
    assertThat(chart).noneMatch(ClusterRoleBinding.class::isInstance);
    assertThat(
            chart.stream()
                .filter(RoleBinding.class::isInstance)
                .map(binding -> binding.getMetadata().getNamespace()))
        .containsExactlyInAnyOrder("one", "two", "raftcluster-system");
    assertThat(environment(chart)).containsEntry("RAFT_OPERATOR_NAMESPACES", "one,two");
  }

  @ParameterizedTest
  @CsvSource({
    "image.tag, latest, Never",
    "image.repository, local/raft-operator, Never",
    "image.repository, registry.example.com/local/raft-operator, IfNotPresent",
    "image.pullPolicy, Always, Always"
  })
  void theLocalImageIsNotPulledByDefault(String name, String value, String policy) {
    assertThat(template().set(name, value).call()).contains("imagePullPolicy: " + policy + "\n");
  }

  @Test
  void aStandbyRunsByDefault() {
    assertThat(List.of(manifests(), rendered(template())))
        .extracting(it -> only(Deployment.class, it).getSpec().getReplicas())
        .containsOnly(2);
  }

  @Test
  void aUsersTolerationReplacesOnlyTheDefaultWithItsKey() {
    List<HasMetadata> chart =
        rendered(
            template()
                .set("tolerations[0].key", "node.kubernetes.io/not-ready")
                .set("tolerations[0].tolerationSeconds", "60")
                .set("tolerations[1].operator", "Exists"));
    assertThat(only(Deployment.class, chart).getSpec().getTemplate().getSpec().getTolerations())
        .extracting(it -> it.getKey() + " " + it.getTolerationSeconds())
        .containsExactly(
            "node.kubernetes.io/not-ready 60", "null null", "node.kubernetes.io/unreachable 10");
  }

  @Test
  void theOperatorWritesObjectsWhereTheyAreWanted() {
    assertThat(environment(rendered(template()))).containsEntry("RAFT_OPERATOR_LOG_FORMAT", "text");
    assertThat(environment(rendered(template().set("logFormat", "json"))))
        .containsEntry("RAFT_OPERATOR_LOG_FORMAT", "json");
  }

  private static Map<String, String> environment(List<HasMetadata> chart) {
    return only(Deployment.class, chart)
        .getSpec()
        .getTemplate()
        .getSpec()
        .getContainers()
        .getFirst()
        .getEnv()
        .stream()
        .filter(variable -> variable.getValue() != null)
        .collect(Collectors.toMap(EnvVar::getName, EnvVar::getValue));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rules.yaml",
        "podmonitors.yaml",
        "dashboards/cluster.json",
        "dashboards/operator.json"
      })
  void itsMonitoringIsThatOfTheManifests(String file) {
    assertThat(read(CHART.resolve("monitoring").resolve(file)))
        .as("copy it from manifests/monitoring")
        .isEqualTo(read(ROOT.resolve("manifests/monitoring").resolve(file)));
  }

  @Test
  void monitoringIsInstalledWhereItIsWanted() {
    assertThat(rendered(template())).extracting(HasMetadata::getKind).doesNotContain("PodMonitor");
    List<HasMetadata> chart = rendered(template().set("monitoring.enabled", "true"));
    assertThat(chart)
        .extracting(HasMetadata::getKind)
        .containsOnlyOnce("PrometheusRule")
        .filteredOn("PodMonitor"::equals)
        .hasSize(2);
    assertThat(only(ConfigMap.class, chart).getData())
        .containsOnlyKeys("cluster.json", "operator.json");
  }

  @Test
  void eachAlertLinksToItsSectionInTheUsersCopyOfTheManual() {
    String yaml =
        template()
            .set("monitoring.enabled", "true")
            .set("monitoring.docsUrl", "https://example.com/docs/")
            .call();
    List<String> alerts =
        Pattern.compile("alert: (\\w+)")
            .matcher(yaml)
            .results()
            .map(found -> found.group(1))
            .toList();

    assertThat(alerts)
        .isNotEmpty()
        .allSatisfy(alert -> {
          assertThat(yaml)
              .contains(
                  "runbook_url: https://example.com/docs/repair/alerts.md#"
                      + alert.toLowerCase(Locale.ROOT));
          assertThat(read(ROOT.resolve("docs/repair/alerts.md"))).contains("# " + alert);
        });
  }

  /** kube-prometheus-stack takes only what has the name of its own release. */
  @ParameterizedTest
  @ValueSource(strings = {"kube-prometheus-stack", "observability"})
  void prometheusFindsWhatItIsToScrape(String release) {
    TemplateCommand command = template().set("monitoring.enabled", "true");
    if (!release.equals("kube-prometheus-stack")) {
      command.set("monitoring.labels.release", release);
    }
    assertThat(rendered(command))
        .filteredOn(object -> object.getApiVersion().startsWith("monitoring.coreos.com/"))
        .hasSize(3)
        .allSatisfy(object ->
            assertThat(object.getMetadata().getLabels())
                .containsEntry("release", release)
                .containsEntry("app.kubernetes.io/name", "raftcluster-operator"));
  }

  @ParameterizedTest
  @CsvSource({
    "replicas, many",
    "replicas, 9",
    "logFormat, xml",
    "image.pullPolicy, Sometimes",
    "watchNamespaces[0], Not_A_Namespace",
    "imagee.tag, 1"
  })
  void theSchemaRefusesWhatMakesNoSense(String value, String nonsense) {
    TemplateCommand command = template().set(value, nonsense);
    assertThatThrownBy(command::call).hasMessageContaining(value.replaceAll("[.\\[].*", ""));
  }

  /** People copy the folder into the charts of their own. */
  @Test
  void nothingInItPointsOutOfIt() throws IOException {
    try (Stream<Path> files = Files.walk(CHART)) {
      assertThat(files).noneMatch(Files::isSymbolicLink);
    }
  }

  private static TemplateCommand template() {
    return new Helm(CHART)
        .template()
        .withKubeVersion("1.34.0")
        .withName(NAME)
        .withNamespace("raftcluster-system");
  }

  private static List<HasMetadata> rendered(TemplateCommand command) {
    return parse(command.call());
  }

  private static List<HasMetadata> manifests() {
    return Stream.of("manifests/rbac/operator.yaml", "manifests/operator/deployment.yaml")
        .flatMap(file -> parse(read(ROOT.resolve(file))).stream())
        .toList();
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<HasMetadata> parse(String yaml) {
    return Arrays.stream(yaml.split("(?m)^---$", -1))
        .filter(document -> document.lines().anyMatch(line -> line.startsWith("kind:")))
        .map(document -> SERIALIZATION.<HasMetadata>unmarshal(document))
        .toList();
  }

  private static <T> T only(Class<T> kind, List<HasMetadata> objects) {
    List<T> found = objects.stream().filter(kind::isInstance).map(kind::cast).toList();
    assertThat(found).as(kind.getSimpleName()).hasSize(1);
    return found.getFirst();
  }
}
