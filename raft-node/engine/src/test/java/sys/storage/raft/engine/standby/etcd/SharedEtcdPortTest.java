package sys.storage.raft.engine.standby.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.engine.standby.StandbyFiles;

class SharedEtcdPortTest {
  private final StandbyFiles files;
  private boolean followsEtcd = true;

  SharedEtcdPortTest(@TempDir Path root) {
    files = new StandbyFiles(root);
  }

  private SharedEtcdPort start(String address) throws IOException {
    return new SharedEtcdPort(files, address, () -> followsEtcd);
  }

  @Test
  void aMemberThatRestartsBeforeEtcdLeavesItThePort() throws IOException {
    assertThat(start("a:2379").belongsToEtcd(false)).isFalse();
    assertThat(start("a:2379").belongsToEtcd(true)).isTrue();
    assertThat(start("a:2379").belongsToEtcd(false)).isTrue();
    assertThat(start("a:3379").belongsToEtcd(false)).isFalse();
  }

  @Test
  void thePortIsTheMembersAfterTheTakeOver() throws IOException {
    SharedEtcdPort port = start("a:2379");
    assertThat(port.belongsToEtcd(true)).isTrue();
    followsEtcd = false;
    assertThat(port.belongsToEtcd(true)).isFalse();
    port.opened();
    assertThat(start("a:2379").isShared()).isFalse();
  }
}
