package sys.storage.harness.lab.repository.manifests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code make deploy-operator deploy} with a kubectl and a kind that only say what they are asked.
 */
class DeployTest {

  private static final Path ROOT = Path.of(System.getProperty("project.root"));

  /** Prints the manifests that it gets on its input. */
  private static final String APPLYING_KUBECTL =
      """
      case "$*" in
        kustomize*) echo 'image: docker.io/local/raft-operator:latest' ;;
        apply*"-f -"*) cat >&2 ;;
      esac\
      """;

  @TempDir private Path folder = Path.of("");
  private String tag = "";

  @BeforeEach
  void copyTheScript() throws IOException {
    for (String directory : List.of("scripts/run", "tools", "target/images", "manifests")) {
      Files.createDirectories(folder.resolve(directory));
    }
    Files.copy(ROOT.resolve("scripts/run/deploy"), folder.resolve("scripts/run/deploy"));
    Files.writeString(folder.resolve("cluster.yaml"), "image: local/raft-node:latest\n");
    tool("docker", "exit 1");
  }

  @Test
  void withoutKubectlItSaysSo() throws Exception {
    for (String needed : List.of("sh", "dirname")) {
      Files.createSymbolicLink(folder.resolve("tools/" + needed), program(needed));
    }
    assertThat(deploy(folder.resolve("tools").toString(), "operator"))
        .isEqualTo(
            "2 deploy: kubectl is not installed (https://kubernetes.io/docs/tasks/tools)."
                + " make demo needs neither kubectl nor a cluster\n");
  }

  @Test
  void withoutAClusterItNamesTheKubeconfig() throws Exception {
    tool("kubectl", "exit 1");
    assertThat(deploy("operator"))
        .startsWith("2 deploy: there is no cluster in the kubeconfig (")
        .contains("make setup-kind");
  }

  @Test
  void aClusterThatDoesNotAnswerIsNamed() throws Exception {
    tool(
        "kubectl",
        "case $1 in config) echo far-away ;; *) echo 'no route to host' >&2; exit 1 ;; esac");
    assertThat(deploy("cluster.yaml"))
        .isEqualTo(
            "2 deploy: the cluster of the context far-away does not answer: no route to host\n");
  }

  @Test
  void onKindItLoadsTheImageFirst() throws Exception {
    tool("kubectl", "case $1 in config) echo kind-lab ;; *) echo \"kubectl $*\" ;; esac");
    tool("kind", "echo \"kind $*\"");
    assertThat(deploy("operator")).contains("make docker-build writes it").startsWith("2 ");

    Files.createFile(folder.resolve("target/images/raft-operator.tar"));
    assertThat(deploy("operator"))
        .startsWith("0 ")
        .containsSubsequence(
            "kind load image-archive target/images/raft-operator.tar --name lab",
            "kubectl apply --server-side --force-conflicts -f -",
            "rollout status");
  }

  @Test
  void onKindWithoutAnArchiveItLoadsTheImageOfDocker() throws Exception {
    tool("kubectl", "case $1 in config) echo kind-lab ;; esac");
    tool("kind", "echo \"kind $*\"");
    tool("docker", "true");
    assertThat(deploy("operator"))
        .startsWith("0 ")
        .contains("kind load docker-image local/raft-operator:latest --name lab");
  }

  @Test
  void itDeploysTheTagOfTheLastBuild() throws Exception {
    tool("kubectl", APPLYING_KUBECTL);
    assertThat(deploy("cluster.yaml")).startsWith("0 ").contains("image: local/raft-node:latest");

    archive("raft-node", "0.0.1");
    archive("raft-operator", "0.0.1");
    assertThat(deploy("cluster.yaml")).startsWith("0 ").contains("image: local/raft-node:0.0.1");
    assertThat(deploy("operator")).contains("image: docker.io/local/raft-operator:0.0.1");
  }

  @Test
  void aGivenTagComesFirst() throws Exception {
    tool("kubectl", APPLYING_KUBECTL);
    archive("raft-node", "0.0.1");
    tag = "0.0.2";
    assertThat(deploy("cluster.yaml")).startsWith("0 ").contains("image: local/raft-node:0.0.2");

    tag = "a/b";
    assertThat(deploy("cluster.yaml"))
        .startsWith("2 ")
        .contains("deploy: 'a/b' is not an image tag");
  }

  @Test
  void onKindARunningOperatorIsRestartedWithTheLoadedImage() throws Exception {
    Files.createFile(folder.resolve("target/images/raft-operator.tar"));
    tool("kind", "true");
    String kubectl =
        """
        case "$*" in
          config*) echo %s ;;
          *"get deployment"*) echo %s ;;
          *) echo "kubectl $*" ;;
        esac\
        """;
    tool("kubectl", kubectl.formatted("kind-lab", "deployment.apps/raftcluster-operator"));
    assertThat(deploy("operator"))
        .startsWith("0 ")
        .containsSubsequence("kubectl apply", "rollout restart", "rollout status");

    tool("kubectl", kubectl.formatted("kind-lab", ""));
    assertThat(deploy("operator")).as("first install").startsWith("0 ").doesNotContain("restart");

    tool("kubectl", kubectl.formatted("production", "deployment.apps/raftcluster-operator"));
    assertThat(deploy("operator")).as("no image loaded").startsWith("0 ").doesNotContain("restart");
  }

  @Test
  void anImageThatTheClusterDoesNotHaveIsNamed() throws Exception {
    tool(
        "kubectl",
        """
        case "$*" in
          config*) echo elsewhere ;;
          *rollout*) exit 1 ;;
          "get pods"*) echo 'ImagePullBackOff local/raft-operator:latest' ;;
        esac\
        """);
    assertThat(deploy("operator"))
        .startsWith("2 ")
        .contains(
            "the cluster does not have the image local/raft-operator:latest: make docker-build");
  }

  @Test
  void onlyAClusterThatTheScriptHasCreatedIsDeleted() throws Exception {
    String label = "storage.sys/created-by=make-deploy";
    String kubectl = "case $1 in get) echo %s ;; *) echo \"kubectl $*\" ;; esac";

    tool("kubectl", kubectl.formatted(""));
    assertThat(deploy("cluster.yaml")).startsWith("0 ").contains(label);

    tool("kubectl", kubectl.formatted("raftcluster.storage.sys/production"));
    assertThat(deploy("cluster.yaml")).startsWith("0 ").doesNotContain(label);
    assertThat(deploy("delete"))
        .startsWith("0 ")
        .contains("\nkubectl delete raftclusters -l " + label + " --cascade=foreground\n")
        .contains("persistentvolumeclaims,secrets -l storage.sys/cluster=production\n")
        .contains("keeping production");
  }

  @ParameterizedTest
  @ValueSource(strings = {"operator", "no-operator", "crd", "cluster.yaml", "delete"})
  void eachChangeNamesItsContextFirst(String what) throws Exception {
    tool("kubectl", "case $1 in config) echo staging ;; get) ;; *) echo \"kubectl $*\" ;; esac");
    assertThat(deploy(what))
        .startsWith("0 deploy: using the Kubernetes context staging\n")
        .contains("kubectl ");
  }

  @Test
  void onMinikubeItLoadsAnImageThatWasBuiltOutside() throws Exception {
    tool("kubectl", "case $1 in config) echo minikube ;; *) echo \"kubectl $*\" ;; esac");
    tool("minikube", "echo \"minikube $*\"");
    assertThat(deploy("operator")).startsWith("0 ").doesNotContain("image load");
    tool("docker", "true");
    assertThat(deploy("operator")).contains("minikube image load local/raft-operator:latest");
    archive("raft-operator", "0.0.1");
    assertThat(deploy("operator"))
        .containsSubsequence(
            "minikube image load target/images/raft-operator.tar --profile minikube",
            "kubectl apply");
  }

  @Test
  void theOperatorIsInstalledOnlyIfItsDefinitionIsMissing() throws Exception {
    String kubectl =
        """
        case "$*" in
          "get crd raftclusters.storage.sys") echo 'Error from server (%s)' >&2; exit 1 ;;
          apply*) echo "kubectl $*" >&2 ;;
        esac\
        """;
    tool("kubectl", kubectl.formatted("NotFound"));
    assertThat(deploy("cluster.yaml"))
        .startsWith("0 ")
        .containsSubsequence("kubectl apply --server-side", "kubectl apply -f -");
    tool("kubectl", kubectl.formatted("Forbidden"));
    assertThat(deploy("cluster.yaml"))
        .startsWith("2 ")
        .contains("Forbidden")
        .doesNotContain("apply");
  }

  @Test
  void theOperatorStaysWhileClustersExist() throws Exception {
    tool("kubectl", "case $1 in get) echo raftcluster/demo ;; *) echo \"kubectl $*\" ;; esac");
    assertThat(deploy("no-operator"))
        .startsWith("2 ")
        .contains("raftcluster/demo")
        .doesNotContain("kubectl delete", "kubectl annotate");
  }

  private void archive(String image, String builtWith) throws Exception {
    String name = "docker.io/local/" + image;
    Files.writeString(
        folder.resolve("manifest.json"),
        "[{\"RepoTags\":[\"%s:%s\",\"%s:latest\"]}]".formatted(name, builtWith, name));
    var tar = new ProcessBuilder("tar", "-cf", "target/images/" + image + ".tar", "manifest.json");
    assertThat(tar.directory(folder.toFile()).start().waitFor()).isZero();
  }

  private static Path program(String name) {
    return List.of("/bin", "/usr/bin").stream()
        .map(directory -> Path.of(directory, name))
        .filter(Files::exists)
        .findFirst()
        .orElseThrow();
  }

  private void tool(String name, String script) throws IOException {
    Path file = folder.resolve("tools").resolve(name);
    Files.writeString(file, "#!/bin/sh\n" + script + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private String deploy(String what) throws Exception {
    return deploy(folder.resolve("tools") + ":" + System.getenv("PATH"), what);
  }

  /** Exit code and output. */
  private String deploy(String path, String what) throws Exception {
    var builder =
        new ProcessBuilder("/bin/sh", folder.resolve("scripts/run/deploy").toString(), what)
            .redirectErrorStream(true);
    builder.environment().put("PATH", path);
    builder.environment().put("IMAGE_TAG", tag);
    builder.environment().remove("MINIKUBE_ACTIVE_DOCKERD");
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return process.waitFor() + " " + output;
  }
}
