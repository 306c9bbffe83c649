package sys.storage.raft.backup.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** What backups rely on in every kind of destination. */
public interface StoreContract {

  /** Opens a store that has no file in the folders that begin with {@code contract-}. */
  BackupStore open() throws IOException;

  static byte[] bytes(int length) {
    var bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  static void write(BackupStore store, String name, byte[]... parts) throws IOException {
    try (BackupStore.Upload upload = store.create(name)) {
      for (byte[] part : parts) {
        upload.write(part);
      }
      upload.finish();
    }
  }

  @Test
  default void aFileIsReadAsItWasWritten() throws IOException {
    byte[] first = bytes(5 << 20);
    byte[] last = bytes(1000);
    try (BackupStore store = open()) {
      write(store, "contract-1/monday.snapshot", first, first, last);

      assertThat(store.size("contract-1/monday.snapshot"))
          .hasValue(2L * first.length + last.length);
      assertThat(store.read("contract-1/monday.snapshot", first.length, first.length))
          .isEqualTo(first);
      assertThat(store.read("contract-1/monday.snapshot", 2L * first.length, 4096)).isEqualTo(last);
    }
  }

  @Test
  default void aListingHasTheFilesOfOneFolderWithTheirSizesAndTimes() throws IOException {
    Instant before = Instant.now().minusSeconds(2);
    try (BackupStore store = open()) {
      store.write("contract-2/b + %20 &=.json", bytes(7));
      store.write("contract-2/a", new byte[0]);
      store.write("contract-2-log/c", bytes(1));

      assertThat(store.list("contract-2"))
          .containsExactly("contract-2/a", "contract-2/b + %20 &=.json");
      assertThat(store.files("contract-2").values())
          .allSatisfy(
              it -> assertThat(it.written()).isBetween(before, Instant.now().plusSeconds(2)))
          .extracting(BackupStore.Listed::sizeBytes)
          .containsExactly(0L, 7L);
      assertThat(store.read("contract-2/b + %20 &=.json", 0, 7)).isEqualTo(bytes(7));
      assertThat(store.list("contract-none")).isEmpty();
      assertThat(store.folders()).contains("contract-2", "contract-2-log");
      assertThat(store.size("contract-2")).isEmpty();
    }
  }

  @Test
  default void anUnfinishedUploadIsInvisibleAndCanBeRepeated() throws IOException {
    try (BackupStore store = open()) {
      try (BackupStore.Upload upload = store.create("contract-3/file")) {
        upload.write(bytes(5 << 20));
        upload.write(bytes(5 << 20));
        assertThat(store.list("contract-3")).isEmpty();
      }
      store.deleteAbandoned("contract-3");
      assertThat(store.size("contract-3/file")).isEmpty();

      write(store, "contract-3/file", bytes(5 << 20), bytes(3));
      assertThat(store.size("contract-3/file")).hasValue((5 << 20) + 3);
    }
  }

  @Test
  default void aDeletionCanBeRepeatedAndAMissingFileIsToldFromAFailure() throws IOException {
    try (BackupStore store = open()) {
      store.write("contract-4/file", bytes(3));
      store.delete("contract-4/file");
      store.delete("contract-4/file");

      assertThat(store.size("contract-4/file")).isEmpty();
      assertThat(store.list("contract-4")).isEmpty();
      assertThatThrownBy(() -> store.read("contract-4/file", 0, 3))
          .isInstanceOfSatisfying(
              StoreException.class,
              e -> assertThat(e.kind()).isEqualTo(StoreException.Kind.MISSING));
    }
  }
}
