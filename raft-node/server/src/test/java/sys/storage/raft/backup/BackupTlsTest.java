package sys.storage.raft.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.server.testing.TlsFixture;

class BackupTlsTest {

  @Test
  void anHttpsUrlWorksWithTheTlsDirectoryAndAsksForItOtherwise(@TempDir Path root)
      throws Exception {
    try (var tls = new TlsFixture(root)) {
      tls.give("n0", "required");
      tls.cluster.grow(1);
      assertThat(tls.cluster.leader().adminUri()).hasScheme("https");
      var program = new BackupProgram(root);

      assertThat(program.backup(0, tls.cluster, "with", "1", "--tls-dir=" + tls.directory("n0")))
          .contains("revision");
      assertThat(program.backup(1, tls.cluster, "without", "2")).contains("--tls-dir");
    }
  }
}
