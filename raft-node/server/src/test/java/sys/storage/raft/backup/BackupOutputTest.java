package sys.storage.raft.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.server.testing.TestCluster;

/** The output of a backup command becomes the log of a pod. Only a real process shows all of it. */
class BackupOutputTest {

  private static final String SECRET = "0123456789abcdef0123456789abcdef";

  @Test
  void theOutputHasNeitherTheAdminSecretNorDebugLines(@TempDir Path directory) throws Exception {
    Path secrets = Files.writeString(directory.resolve("secrets"), SECRET + "\n");
    try (var cluster = TestCluster.of(directory.resolve("data"), 1)) {
      Process backup =
          BackupProgram.backupProcess(cluster, "--store=" + directory, "--admin-secrets=" + secrets)
              .start();

      String output = new String(backup.getInputStream().readAllBytes(), UTF_8);

      assertThat(backup.waitFor()).as(output).isZero();
      assertThat(output).contains("demo-11111111/first").doesNotContain(SECRET, "DEBUG");
    }
  }
}
