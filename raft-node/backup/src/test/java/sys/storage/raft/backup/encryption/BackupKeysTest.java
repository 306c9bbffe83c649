package sys.storage.raft.backup.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.backup.store.StoreContract;

class BackupKeysTest {

  private static final int CHUNK = 64 << 10;

  private final TestKey key = TestKey.generate();
  private final TestKey other = TestKey.generate();
  private final Path file;

  BackupKeysTest(@TempDir Path directory) {
    this.file = directory.resolve("key.txt");
  }

  private BackupKeys keys(String text, String... recipients) throws IOException {
    return new KeyFile(Files.writeString(file, text).toString(), List.of(recipients)).current();
  }

  private static byte[] encrypt(BackupKeys keys, byte[] plain) throws IOException {
    var stored = new ByteArrayOutputStream();
    try (var out = keys.writer(Channels.newChannel(stored))) {
      var _ = out.write(ByteBuffer.wrap(plain));
    }
    return stored.toByteArray();
  }

  private static byte[] decrypt(BackupKeys keys, byte[] stored, Optional<String> label)
      throws IOException {
    try (var in =
        keys.reader(Channels.newChannel(new ByteArrayInputStream(stored)), "monday", label)) {
      return Channels.newInputStream(in).readAllBytes();
    }
  }

  @Test
  void everyLengthAroundAChunkComesBackAndNoCutPassesAsWhole() throws IOException {
    BackupKeys keys = keys(key.text());
    // The library reads the header with the first chunk, so the header's length shifts its cases.
    int overhead = encrypt(keys, new byte[0]).length;
    for (int base : List.of(1, CHUNK - overhead + 16, CHUNK, 2 * CHUNK)) {
      for (int length = base - 1; length <= base + 1; length++) {
        byte[] plain = StoreContract.bytes(length);
        byte[] stored = encrypt(keys, plain);
        assertThat(decrypt(keys, stored, keys.label())).isEqualTo(plain);
        for (int cut :
            List.of(0, 30, overhead - 17, overhead - 16, overhead + CHUNK, stored.length - 1)) {
          if (cut < stored.length) {
            assertThatThrownBy(
                    () -> decrypt(keys, Arrays.copyOf(stored, cut), keys.label()),
                    "%d of %d bytes",
                    cut,
                    stored.length)
                .hasMessageContaining("monday is damaged");
          }
        }
      }
    }
  }

  @Test
  void aChangeOfAnyByteIsDamageAndNoWrongKey() throws IOException {
    BackupKeys keys = keys(key.text(), other.recipient());
    byte[] stored = encrypt(keys, new byte[3]);

    for (int at = 0; at < stored.length; at++) {
      byte[] changed = stored.clone();
      changed[at] ^= 1;
      assertThatThrownBy(() -> decrypt(keys, changed, keys.label()), "byte %d", at)
          .hasMessageContaining("monday is damaged");
    }
  }

  @Test
  void aMissingKeyAndAWrongKeyHaveTheirOwnMessages() throws IOException {
    BackupKeys keys = keys(key.text());
    byte[] stored = encrypt(keys, new byte[3]);
    String start =
        "monday is encrypted for the key %s..., and ".formatted(key.recipient().substring(0, 12));

    assertThatThrownBy(() -> decrypt(BackupKeys.NONE, stored, keys.label()))
        .hasMessageStartingWith(start + "no key was given");
    assertThatThrownBy(() -> decrypt(keys(other.text()), stored, keys.label()))
        .hasMessageStartingWith(start + "no key in " + file);
  }

  @Test
  void aNewFirstKeyTakesEffectAtOnceAndOlderFilesStayReadable() throws IOException {
    var source = new KeyFile(Files.writeString(file, key.text()).toString(), List.of());
    byte[] older = encrypt(source.current(), new byte[1]);
    Files.writeString(file, other.text() + key.text());
    byte[] newer = encrypt(source.current(), new byte[2]);

    assertThat(decrypt(source.current(), older, Optional.empty())).hasSize(1);
    assertThat(decrypt(keys(other.text()), newer, Optional.empty())).hasSize(2);
    assertThatThrownBy(() -> decrypt(keys(key.text()), newer, Optional.empty()))
        .hasMessageContaining("fits");
    Files.writeString(file, "");
    assertThatThrownBy(source::current).hasMessageContaining("holds no key");
  }

  @Test
  void aKeyFileIsReadAsEditorsSaveIt() throws IOException {
    Optional<String> label = keys(key.text()).label();
    for (String text :
        List.of(key.text().replace("\n", " \r\n"), key.secret(), "\n" + key.text())) {
      for (Charset charset :
          List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
        Files.writeString(file, "\uFEFF" + text, charset);
        assertThat(new KeyFile(file.toString(), List.of()).current().label()).isEqualTo(label);
      }
    }
  }

  @Test
  void noMessageQuotesAKeyThatIsInTheWrongPlace() {
    String cutShort = key.secret().substring(0, 70);

    assertThatThrownBy(() -> keys(cutShort))
        .hasMessageStartingWith("line 1 of")
        .hasMessageNotContaining(cutShort)
        .hasNoCause();
    assertThatThrownBy(() -> keys(key.recipient())).hasMessageStartingWith("line 1 of");
    assertThatThrownBy(() -> keys(key.text(), other.secret()))
        .hasMessageStartingWith("recipient 1")
        .hasMessageNotContaining(other.secret())
        .hasNoCause();
    assertThatThrownBy(new KeyFile(key.secret(), List.of())::current)
        .hasMessageNotContaining(key.secret());
  }
}
