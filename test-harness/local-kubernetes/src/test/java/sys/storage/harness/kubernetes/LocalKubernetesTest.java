package sys.storage.harness.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.kubernetes.LocalKubernetes.Options;
import sys.storage.harness.kubernetes.kubelet.ImageCatalog;

/** Starting and stopping. */
@Tag("long")
class LocalKubernetesTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir Path directory = Path.of("");

  private LocalKubernetes start(int port) throws IOException {
    return LocalKubernetes.start(new Options(port, directory, ImageCatalog.EMPTY));
  }

  @Test
  void theKubeconfigIsThereWhileItRuns() throws IOException {
    LocalKubernetes cluster = start(0);
    assertThat(cluster.kubeconfig()).content().contains("http://127.0.0.1:" + cluster.port());
    cluster.close();
    assertThat(cluster.kubeconfig()).doesNotExist();
  }

  @Test
  void aSecondOneOnTheSameDirectoryIsRefused() throws IOException {
    try (LocalKubernetes _ = start(0)) {
      assertThatThrownBy(() -> start(0))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("another control plane, process");
    }
    start(0).close();
  }

  @Test
  void aPortInUseIsNamedAndLeavesNothingHeld() throws IOException {
    int taken = TestCluster.shared().port();
    assertThatThrownBy(() -> start(taken))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("port " + taken + " of 127.0.0.1 is in use");
    start(0).close();
  }

  @Test
  void volumesOfAnEarlierOneAreGone() throws IOException {
    Path old = Files.createDirectories(directory.resolve("volumes").resolve("pvc-old"));
    try (LocalKubernetes _ = start(0)) {
      assertThat(old).doesNotExist();
    }
  }

  /** A program splits the variables that hold its options at spaces. */
  @Test
  void theNamesAreFoundAlsoWhereTheFolderHasASpaceInItsName() throws IOException {
    Path spaced = directory.resolve("My Projects é");
    var image =
        List.of("/usr/bin/env", "NAMES={hosts}", "/bin/sh", "-c", "cat $NAMES >found; sleep 60");
    try (LocalKubernetes cluster =
            LocalKubernetes.start(
                new Options(0, spaced, ImageCatalog.EMPTY.with("reader", image)));
        KubernetesClient client =
            new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(cluster.kubeconfig().toFile()))
                .build()) {
      client
          .resource(
              """
              apiVersion: v1
              kind: Pod
              metadata: {name: p, namespace: default}
              spec: {containers: [{name: main, image: reader}]}
              """)
          .create();
      await().atMost(PATIENCE).until(() -> found(spaced), names -> names.contains("localhost"));
    }
  }

  private static String found(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve("node/pods"))) {
      Optional<Path> found = files.filter(file -> file.endsWith("found")).findFirst();
      return found.isPresent() ? Files.readString(found.get()) : "";
    }
  }

  /** A control plane that was killed would leave it running, and no later one would know of it. */
  @Test
  void aProcessThatCannotBePutOnRecordRunsNoProgram() throws IOException {
    Path trace = directory.resolve("trace");
    Path records = directory.resolve("node/processes");
    try (LocalKubernetes cluster =
            LocalKubernetes.start(new Options(0, directory, TestCluster.images()));
        KubernetesClient client =
            new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(cluster.kubeconfig().toFile()))
                .build()) {
      Files.delete(records);
      client
          .resource(
              """
              apiVersion: v1
              kind: Pod
              metadata: {name: p, namespace: default}
              spec: {containers: [{name: main, image: '%s', args: ['touch %s; exec sleep 60']}]}
              """
                  .formatted(TestCluster.SHELL, trace))
          .create();
      await()
          .atMost(PATIENCE)
          .until(() ->
              client.v1().events().inNamespace("default").list().getItems().stream()
                  .anyMatch(event -> event.getReason().equals("BackOff")));
      assertThat(trace).doesNotExist();

      Files.createDirectory(records);
      await().atMost(PATIENCE).until(() -> Files.exists(trace));
    }
  }
}
