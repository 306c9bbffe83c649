package sys.storage.raft.backup.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeStoreTest implements StoreContract {
  private static final String NAME = "demo/file";
  private final Path root;
  private final VolumeStore store;

  VolumeStoreTest(@TempDir Path root) throws IOException {
    this.root = root;
    this.store = new VolumeStore(root);
  }

  @Override
  public BackupStore open() {
    return store;
  }

  @Test
  void twoUploadsOfOneNameDoNotMix() throws IOException {
    try (var first = store.create(NAME);
        var second = store.create(NAME)) {
      first.write(new byte[] {1, 1, 1});
      first.finish();
      second.write(new byte[] {2});
      assertThat(store.read(NAME, 0, 9)).containsExactly(1, 1, 1);
      second.finish();
    }
    assertThat(store.read(NAME, 0, 9)).containsExactly(2);
  }

  @Test
  void aLargeUploadFreesTheSpaceOfAnEarlierAttempt() throws IOException {
    try (var killed = store.create(NAME);
        var unrelated = store.create(NAME + "2");
        var next = store.create(NAME)) {
      killed.write(new byte[1]);
      next.write(new byte[5 << 20]);
      next.finish();
      unrelated.finish();
      assertThat(root.resolve("demo").toFile().list()).containsExactlyInAnyOrder("file", "file2");
    }
  }
}
