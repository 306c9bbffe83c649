package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the operator and the members may do, and what they may not. */
@Tag("real")
@Live
class AccessTest {

  private static final String OPERATOR =
      "--as=system:serviceaccount:raftcluster-system:raftcluster-operator";

  private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]*");
  private static final Pattern USER_NAME = Pattern.compile("user\\.name = (\\S+)");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "list secrets",
        "watch secrets",
        "list configmaps",
        "create pods --subresource=exec",
        "watch configmaps",
        "create persistentvolumeclaims",
        "patch nodes",
        "delete nodes",
        "delete persistentvolumes",
        "create clusterrolebindings.rbac.authorization.k8s.io",
        "create raftclusters.storage.sys",
        "update customresourcedefinitions.apiextensions.k8s.io",
        "get leases.coordination.k8s.io"
      })
  void theOperatorIsRefusedWhatItDoesNotNeed(String what) {
    assertThat(may(what)).isEqualTo("no");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "list raftclusters.storage.sys",
        "delete raftclusters.storage.sys",
        "patch raftclusters.storage.sys --subresource=status",
        "patch statefulsets.apps",
        "delete statefulsets.apps",
        "delete services",
        "get secrets",
        "delete configmaps",
        "create pods",
        "patch pods",
        "delete pods",
        "delete persistentvolumeclaims",
        "list nodes",
        "patch persistentvolumes",
        "patch poddisruptionbudgets.policy"
      })
  void theOperatorMayDoWhatItNeeds(String what) {
    assertThat(may(what)).isEqualTo("yes");
  }

  @Test
  void nothingRunsAsRootAndTheNamespaceCouldForbidIt(Clusters clusters) throws IOException {
    clusters.create("rootless", 3);
    assertThat(ofPods("default", ".spec.securityContext.runAsUser"))
        .isNotEmpty()
        .allMatch(NUMBER.asMatchPredicate());
    // The operator's pods name no user, because OpenShift refuses a fixed one. With runAsNonRoot,
    // the kubelet starts a container only if its image names a numeric user other than 0.
    assertThat(ofPods(Operators.NAMESPACE, ".metadata.name"))
        .isNotEmpty()
        .allSatisfy(pod -> assertThat(userOfOperator(pod)).isNotEqualTo("root"));
    for (String namespace : List.of("default", Operators.NAMESPACE)) {
      assertThat(ofPods(namespace, ".spec.securityContext.runAsNonRoot")).containsOnly("true");
      assertThat(
              Commands.run(
                  "kubectl",
                  "label",
                  "--dry-run=server",
                  "--overwrite",
                  "namespace",
                  namespace,
                  "pod-security.kubernetes.io/enforce=restricted"))
          .as("pods that the level restricted would refuse")
          .doesNotContain("Warning");
    }
  }

  private static List<String> ofPods(String namespace, String field) {
    String format = "jsonpath={range .items[*]}{%s}{\"\\n\"}{end}".formatted(field);
    return Commands.run("kubectl", "-n", namespace, "get", "pods", "-o", format).lines().toList();
  }

  /** Asks a JVM in the container, because the image has no other programs. */
  private static String userOfOperator(String pod) {
    String settings =
        Commands.run(
            "kubectl",
            "-n",
            Operators.NAMESPACE,
            "exec",
            pod,
            "--",
            "java",
            "-XshowSettings:properties",
            "-version");
    return USER_NAME.matcher(settings).results().findFirst().orElseThrow().group(1);
  }

  private static String may(String what) {
    var command = new ArrayList<>(List.of("kubectl", "auth", "can-i"));
    command.addAll(List.of(what.split(" ", -1)));
    command.addAll(List.of(OPERATOR, "--all-namespaces"));
    return Commands.attempt(Duration.ofSeconds(30), command.toArray(String[]::new))
        .output()
        .lines()
        .reduce((_, last) -> last)
        .orElse("");
  }
}
