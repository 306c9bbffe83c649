package sys.storage.raft.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.backup.store.VolumeStore;
import sys.storage.raft.server.testing.TestCluster;

/** Looks at every file that a member and a backup have created. */
class FilePermissionsTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyTheGroupOfASharedVolumeGetsAccess(boolean shared, @TempDir Path root) throws Exception {
    Files.setAttribute(root, "unix:mode", shared ? 02775 : 0755);
    Path ordinary = Files.createFile(root.resolve("ordinary"));
    boolean umaskAllows =
        Files.getPosixFilePermissions(ordinary).contains(PosixFilePermission.GROUP_READ);
    Files.delete(ordinary);
    TestCluster.of(root, 1).close();
    try (var store = new VolumeStore(root);
        BackupStore.Upload upload = store.create("demo/log/first")) {
      upload.finish();
    }

    try (Stream<Path> files = Files.walk(root)) {
      assertThat(files.skip(1))
          .hasSizeGreaterThan(6)
          .allSatisfy(file ->
              assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                  .matches(shared && umaskAllows ? "rw.r..---" : "rw.------"));
    }
  }
}
