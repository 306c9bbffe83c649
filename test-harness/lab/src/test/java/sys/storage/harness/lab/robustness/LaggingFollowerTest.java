package sys.storage.harness.lab.robustness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.DirectReach;
import sys.storage.harness.testbed.cluster.NodeReach;
import sys.storage.harness.testbed.laboratory.LabHome;
import sys.storage.harness.testbed.laboratory.Laboratory;

/** Runs the fault without etcd's traffic and model, which need Go. */
@Tag("slow")
class LaggingFollowerTest {

  private static final Path ROOT = Path.of(System.getProperty("project.root"));

  @Test
  void aFollowerInstallsASnapshotAndTheModelSeesNoRequest(@TempDir Path directory)
      throws IOException {
    try (var laboratory =
        new Laboratory(new LabHome(directory.resolve("lab")), ROOT, Laboratory.Ground.EMBEDDED)) {
      try {
        laboratory.start(_ -> {});
        var story = new RandomFaults(1);
        var cluster = new Cluster(laboratory.kubernetes(), "default", story.name());
        cluster.create(story.manifest());
        cluster.awaitReady(3, Duration.ofMinutes(1));

        assertThat(LaggingFollower.inject(laboratory, cluster)).startsWith("a snapshot transfer");

        Path file = directory.resolve("log.jsonl");
        copyLog(cluster).save(file);
        assertThat(Files.readAllLines(file))
            .hasSizeGreaterThan(20_000)
            .noneMatch(line -> line.contains("request"));
      } finally {
        laboratory.stop();
      }
    }
  }

  private static CommittedLog copyLog(Cluster cluster) {
    var log = new CommittedLog();
    URI admin =
        new DirectReach().reach(cluster.pods().getFirst(), NodeReach.ADMIN_PORT).orElseThrow();
    try (var logs = new AdminLogs(cluster.adminSecrets())) {
      Await.until(
          "the whole log",
          Duration.ofSeconds(30),
          () -> log.follow("the first member", logs.of(admin)),
          cluster::describe);
    }
    return log;
  }
}
