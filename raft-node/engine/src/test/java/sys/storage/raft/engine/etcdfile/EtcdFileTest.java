package sys.storage.raft.engine.etcdfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.auth.PasswordHashes;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader;
import sys.storage.raft.engine.state.format.ImportedState;
import sys.storage.raft.engine.storage.snapshot.ProgressListener;
import sys.storage.raft.etcd.api.KeyValue;

class EtcdFileTest {

  private final Path directory;

  EtcdFileTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private static List<KeyValue> keys(ImportedState state) throws IOException {
    var found = new ArrayList<KeyValue>();
    state.keys().forEach(item -> found.add(EtcdRangeReader.message(item)));
    return found;
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.4", "3.5", "3.6", "3.7"})
  void theKeysOfEachReleaseAreThoseThatItAnswered(String release) throws IOException {
    try (EtcdFile file =
        EtcdFile.open(Recorded.snapshot(release, directory), ProgressListener.UNSEEN)) {
      assertThat(keys(file.state())).isEqualTo(Recorded.keys(release).getKvsList());
      assertThat(file.revision()).isEqualTo(Recorded.keys(release).getHeader().getRevision());
      assertThat(file.keys()).isEqualTo(Recorded.keys(release).getCount());
      assertThat(file.leases()).isEqualTo(2);
      assertThat(file.memberNames()).containsExactly("default");
      assertThat(file.state().leases().values()).containsExactlyInAnyOrder(3600L, 7200L);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.4", "3.5", "3.6", "3.7"})
  void usersKeepPasswordsAndRights(String release) throws Exception {
    try (EtcdFile file =
        EtcdFile.open(Recorded.snapshot(release, directory), ProgressListener.UNSEEN)) {
      Accounts accounts = file.state().accounts();
      assertThat(accounts.enabled()).isTrue();
      assertThat(accounts.users().keySet()).containsExactly("alice", "machine", "root");
      assertThat(accounts.users())
          .hasEntrySatisfying("machine", user -> assertThat(user.passwordHash()).isEmpty());

      String hash = accounts.passwordHash("alice").orElseThrow();
      assertThat(PasswordHashes.matches(hash, "secret")).isTrue();
      assertThat(PasswordHashes.matches(hash, "wrong")).isFalse();
      var alice = accounts.caller("alice");
      var rights = new PermissionChecker(accounts);
      rights.require(
          PermissionChecker.Use.READ, alice, ByteString.copyFromUtf8("many/1"), ByteString.EMPTY);
      assertThatThrownBy(() ->
              rights.require(
                  PermissionChecker.Use.WRITE,
                  alice,
                  ByteString.copyFromUtf8("many/1"),
                  ByteString.EMPTY))
          .isInstanceOf(EtcdFailure.class);
    }
  }

  @Test
  void aCopyOfTheFileInUseHasNoChecksumAndIsTaken() throws IOException {
    byte[] saved = Recorded.snapshot("3.6");
    Path copy = Files.write(directory.resolve("db"), Arrays.copyOf(saved, saved.length - 32));
    try (EtcdFile file = EtcdFile.open(copy, ProgressListener.UNSEEN)) {
      assertThat(keys(file.state())).isEqualTo(Recorded.keys("3.6").getKvsList());
    }
  }

  /** A key that was too large once is none of the keys that are to be moved. */
  @Test
  void keysAndValuesThatAreTooLargeAreNamed() throws IOException {
    Path large = Recorded.large(directory);
    assertThatThrownBy(() -> EtcdFile.open(large, ProgressListener.UNSEEN))
        .hasMessageContaining("2 keys in the etcd snapshot are too large")
        .hasMessageContaining("too/large (key: 9 bytes, value: 1700000 bytes)")
        .hasMessageContaining("kkkk… (key: 5000 bytes,")
        .hasMessageContaining("save another snapshot")
        .hasMessageNotContainingAny("was/large", "gone/large");
  }
}
