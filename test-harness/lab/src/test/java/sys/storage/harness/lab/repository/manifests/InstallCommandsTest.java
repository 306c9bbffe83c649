package sys.storage.harness.lab.repository.manifests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks how the Makefile and its scripts call other tools when they build, install and publish.
 * Those tools need a container engine or a registry, so scripts that print their arguments take
 * their place.
 */
@EnabledOnOs(OS.LINUX)
class InstallCommandsTest {

  private static final Path ROOT = Path.of(System.getProperty("project.root"));

  private static final String JIB =
      """
      echo "maven $*"
      for word; do case $word in -Dimage.tag=*) tag=${word#*=} ;; esac; done
      for pair in raft-node=raft-node/server raft-operator=operator; do
        printf '[{"RepoTags":["local/%s:%s"]}]' "${pair%=*}" "$tag" >manifest.json
        tar -cf "${pair#*=}/target/image.tar" manifest.json
      done\
      """;

  private static final String KUBECTL =
      """
      case "$*" in
        config*) cat context ;;
        kustomize*)
          name=$(sed -n 's/^ *newName: //p' manifests/operator/kustomization.yaml)
          printf 'image: %s:latest\\nimagePullPolicy: IfNotPresent\\n' "$name" ;;
        apply*"-f -"*) cat >&2 ;;
      esac\
      """;

  private static final String RELEASE =
      """
      echo '  <version>1.2.3</version>' >pom.xml
      mkdir out
      for image in raft-node raft-operator; do
        touch out/$image-1.2.3-linux-amd64.tar out/$image-1.2.3-linux-arm64.tar
      done
      """;

  @TempDir private Path folder = Path.of("");

  @BeforeEach
  void copyTheProjectWithoutItsBuild() throws Exception {
    succeed(
        """
        for part in Makefile pom.xml bin scripts charts manifests; do cp -R "$PROJECT/$part" .; done
        mkdir -p tools examples raft-node/server/src/main/image
        cp "$PROJECT"/examples/*.yaml examples
        touch raft-node/server/src/main/image/jvm.options
        echo production >context
        """);
    for (String step : List.of("scripts/build/all", "bin/start-cache", "bin/check-image")) {
      script(step, "true");
    }
    script(
        "scripts/release/base-image",
        """
        echo '[{"Config":"config.json"}]' >manifest.json
        echo '{"config":{}}' >config.json
        tar -cf "$1" manifest.json config.json\
        """);
    script("scripts/release/link-runtime", "mkdir -p \"$1\"; touch \"$1/release\"");
    script(
        "scripts/release/unpack-image",
        "mkdir -p \"$2/root/app\"; touch \"$2/root/app/jib-classpath-file\"");
    script("scripts/build/step", JIB);
    script("tools/kubectl", KUBECTL);
    for (String tool : List.of("minikube", "docker", "skopeo", "helm")) {
      script("tools/" + tool, "echo \"" + tool + " $*\"");
    }
  }

  @Test
  void anExistingKindClusterBecomesTheContextOfTheInstall() throws Exception {
    script(
        "tools/kind",
        "case $1 in get) echo raftcluster ;; export) echo kind-$4 >context ;; *) echo \"kind $*\" ;; esac");
    assertThat(
            succeed(
                "for goal in setup-kind build docker-build deploy-operator deploy delete"
                    + " teardown-kind; do make -s $goal; done"))
        .doesNotContain("context production", "kind create")
        .containsSubsequence(
            "using the Kubernetes context kind-raftcluster",
            "kind load image-archive target/images/raft-operator.tar --name raftcluster",
            "image: raftcluster.invalid/raft-operator:latest",
            "kind load image-archive target/images/raft-node.tar --name raftcluster",
            "image: local/raft-node:latest",
            "kind delete cluster --name raftcluster");
  }

  @Test
  void oneCommandCreatesTheKindClusterAndDeploysToIt() throws Exception {
    script("tools/kind", "case $1 in get) ;; create) echo kind-$4 >context ;; esac");
    script("tools/kubectl", "[ -e context ] || exit 1\n" + KUBECTL);

    assertThat(succeed("rm context; make -s setup-kind deploy"))
        .contains("image: local/raft-node:latest");
  }

  @Test
  void afterDockerEnvABuildLoadsMinikubeAndItsTagIsDeployed() throws Exception {
    assertThat(succeed("MINIKUBE_ACTIVE_DOCKERD=mini make -s docker-build tag=0.0.1"))
        .contains(
            "minikube image load target/images/raft-node.tar --profile mini",
            "minikube image load target/images/raft-operator.tar --profile mini");
    assertThat(succeed("echo minikube >context; make -s deploy-operator deploy"))
        .contains("image: raftcluster.invalid/raft-operator:0.0.1", "image: local/raft-node:0.0.1");
  }

  @Test
  void theOperatorsArchiveKeepsItsReleasedName() throws Exception {
    assertThat(
            succeed("make -s docker-build; tar -xOf target/images/raft-operator.tar manifest.json"))
        .contains("[\"local/raft-operator:latest\",\"raftcluster.invalid/raft-operator:latest\"]");
  }

  @Test
  void anOperatorFromDockerBuildIsNeverPulled() throws Exception {
    assertThat(succeed("make -s deploy-operator"))
        .contains("image: docker.io/local/raft-operator:latest\nimagePullPolicy: Never");
  }

  @Test
  void anOperatorFromTheUsersRegistryIsPulled() throws Exception {
    succeed("sed -i 's|raftcluster.invalid|example.com|' manifests/operator/kustomization.yaml");
    assertThat(succeed("make -s deploy-operator"))
        .contains("image: example.com/raft-operator:latest\nimagePullPolicy: IfNotPresent");
  }

  @Test
  void theRealKustomizeAllowsPullsUnderANameThatNoRegistryHas() throws Exception {
    assumeThat(succeed("rm tools/kubectl; command -v kubectl || true")).contains("kubectl");
    assertThat(succeed("kubectl kustomize manifests"))
        .containsPattern(
            "image: raftcluster.invalid/raft-operator:latest\\s+imagePullPolicy: IfNotPresent");
  }

  @Test
  void aBuildDoesNotPushToAnExportedRegistry() throws Exception {
    assertThat(succeed("REGISTRY=example.com make -s docker-build"))
        .contains("jib:buildTar")
        .doesNotContain("jib:build ", "example.com");
  }

  @ParameterizedTest
  @CsvSource({
    "localhost:5001, true",
    "127.0.0.1/team, true",
    "localhost.example.com, false",
    "127.0.0.1.example.com, false",
    "example.com/localhost, false"
  })
  void onlyAPushToLoopbackMayLackTls(String registry, boolean plain) throws Exception {
    assertThat(succeed("make -s docker-push REGISTRY=" + registry))
        .containsSubsequence("jib:build ", "-Djib.allowInsecureRegistries=" + plain);
  }

  @Test
  void aPublishedReleaseNamesOnlyItsOwnImages() throws Exception {
    String image = "example.com/team/raft-node:1.2.3";
    assertThat(succeed(RELEASE + "scripts/release/publish out example.com/Team"))
        .containsSubsequence(
            "--dest-tls-verify=true docker-archive:raft-node-1.2.3-linux-arm64.tar",
            "--insecure=false %s %s-amd64 %s-arm64".formatted(image, image, image),
            "helm push --plain-http=false raftcluster-1.2.3.tgz oci://example.com/team/charts");
    assertThat(
            succeed(
                """
                cd out
                sha256sum -c SHA256SUMS
                for chart in *.tgz; do tar -xzf $chart; done
                grep -hv '#' install.yaml */values.yaml */templates/NOTES.txt
                """))
        .contains(
            "install.yaml: OK",
            "image: example.com/team/raft-operator:1.2.3",
            "repository: example.com/team/raft-operator",
            "repository: example.com/team/raft-node",
            "architecture: \"\"")
        .doesNotContain("local/", ".invalid", "latest");
  }

  @Test
  void nothingIsPublishedWhileAnArchitectureIsMissing() throws Exception {
    assertThat(
            succeed(
                RELEASE
                    + "rm out/raft-operator-*-arm64.tar; ! scripts/release/publish out example.com"))
        .contains("run make release on arm64")
        .doesNotContain("skopeo");
  }

  private void script(String name, String text) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + text + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private String succeed(String commands) throws IOException, InterruptedException {
    var builder =
        new ProcessBuilder("/bin/sh", "-ec", commands)
            .directory(folder.toFile())
            .redirectErrorStream(true);
    // Make would take settings from the variables of whoever runs the test.
    builder.environment().keySet().retainAll(List.of("HOME"));
    builder.environment().put("PATH", folder.resolve("tools") + ":" + System.getenv("PATH"));
    builder.environment().put("PROJECT", ROOT.toString());
    builder.environment().put("RAFT_JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as("%s", output).isZero();
    return output;
  }
}
