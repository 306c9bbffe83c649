package sys.storage.harness.lab.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.lab.command.LabProcess.Said;
import sys.storage.harness.testbed.cluster.Cluster;

/** {@code bin/lab heal} on a running cluster. */
@Tag("slow")
final class HealTest {

  private static final Path PROJECT = Path.of(System.getProperty("project.root", "../.."));

  private final Path home;

  HealTest(@TempDir Path directory) {
    this.home = directory.resolve("home");
  }

  @AfterEach
  void stopTheCluster() {
    LabProcess.run(home, "down");
  }

  @Test
  void aMemberThatDoesNotAnswerDoesNotKeepTheOthersPartitioned() throws IOException {
    startCluster();
    succeeds("partition", "demo-0", "demo-1");
    long silent = LabProcess.ofPod(home, "demo-2");

    LabProcess.signal(silent, "STOP");
    Said heal = LabProcess.run(home, "heal");
    LabProcess.signal(silent, "CONT");

    assertThat(heal.exitCode()).as(heal.output()).isEqualTo(3);
    assertThat(heal.output())
        .contains("demo-2", "does not answer", "the other members have no faults left");
    assertThat(succeeds("heal")).contains("there was nothing to heal");
  }

  private void startCluster() throws IOException {
    succeeds("up");
    Config config = Config.fromKubeconfig(home.resolve("kubernetes/kubeconfig").toFile());
    try (KubernetesClient client = new KubernetesClientBuilder().withConfig(config).build();
        InputStream example =
            Files.newInputStream(PROJECT.resolve("examples/raftcluster-safe.yaml"))) {
      client.load(example).inNamespace("default").create();
      new Cluster(client, "default", "demo").awaitReady(3, Duration.ofSeconds(60));
    }
  }

  private String succeeds(String... arguments) {
    Said said = LabProcess.run(home, arguments);
    assertThat(said.exitCode()).as(said.output()).isZero();
    return said.output();
  }
}
