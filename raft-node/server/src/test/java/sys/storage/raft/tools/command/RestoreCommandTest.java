package sys.storage.raft.tools.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import sys.storage.raft.backup.BackupCommands;
import sys.storage.raft.engine.etcdfile.Recorded;
import sys.storage.raft.engine.storage.snapshot.EtcdctlSnapshotFormat;
import sys.storage.raft.server.Main;

/** What {@code raft-node restore} says of files that it cannot take. */
class RestoreCommandTest {

  private final Path directory;

  RestoreCommandTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private String refusal(Path file) {
    var said = new StringWriter();
    int code =
        Main.commandLine()
            .setErr(new PrintWriter(said, true))
            .execute(
                "restore", file.toString(), "--name=n9", "--data-dir=" + directory.resolve("new"));
    assertThat(code).isEqualTo(1);
    return said.toString();
  }

  @Test
  void aFileThatIsNotThereIsCalledMissing() {
    Path missing = directory.resolve("missing.db");
    assertThat(refusal(missing)).contains(missing + ": no such file or directory");
  }

  /** Whoever has to go back to the etcd finds nothing half done. */
  @Test
  void anEtcdWithKeysThatAreTooLargeIsRefusedBeforeAnythingIsWritten() throws IOException {
    assertThat(refusal(Recorded.large(directory))).contains("too/large", "1572864");
    assertThat(directory.resolve("new")).doesNotExist();
  }

  @Test
  void aSnapshotOfOursWithAValueLikeAPageOfAnEtcdIsStillOurs() throws IOException {
    ByteBuffer pages =
        ByteBuffer.allocate(8192)
            .put("RAFTSNAP".getBytes(UTF_8))
            .putInt(4096 + 16, 0xEDDA0CED) // as an etcd marks its second page
            .putLong(8192 - Long.BYTES, 8000)
            .rewind();
    MessageDigest hash = EtcdctlSnapshotFormat.newHash();
    hash.update(pages.duplicate());
    Path file = directory.resolve("ours");
    try (FileChannel channel = FileChannel.open(file, CREATE, WRITE)) {
      var _ = channel.write(new ByteBuffer[] {pages, ByteBuffer.wrap(hash.digest())});
    }
    assertThat(refusal(file)).contains(file + " is not a valid snapshot: ");
  }

  @Test
  void aCopyOfEtcdsDatabaseNeedsInsisting() throws IOException {
    byte[] saved = Recorded.snapshot("3.6");
    Path copy = Files.write(directory.resolve("db"), Arrays.copyOf(saved, saved.length - 32));

    assertThat(refusal(copy)).contains("may lack acknowledged writes", "--skip-hash-check");
    assertThat(
            Main.commandLine()
                .execute(
                    "restore",
                    copy.toString(),
                    "--skip-hash-check",
                    "--name=n9",
                    "--data-dir=" + directory.resolve("new")))
        .isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"tar cf packed", "tar czf packed", "jar cMf packed", "jar c0Mf packed"})
  void aPackedSnapshotIsToBeUnpacked(String packer) throws Exception {
    Path snapshot = Recorded.snapshot("3.6", directory);
    var command =
        new ArrayList<>(
            List.of(
                packer.replace("jar", System.getProperty("java.home") + "/bin/jar").split(" ")));
    command.add(String.valueOf(snapshot.getFileName()));
    assertThat(new ProcessBuilder(command).directory(directory.toFile()).start().waitFor())
        .isZero();
    var said = new StringWriter();
    CommandLine program = Main.commandLine();
    BackupCommands.addTo(program, "try-backup");

    assertThat(refusal(directory.resolve("packed"))).containsIgnoringCase("unpack it");
    assertThat(
            program
                .setErr(new PrintWriter(said, true))
                .execute("try-backup", "--store=" + directory, "--backup=packed"))
        .isEqualTo(1);
    assertThat(said.toString())
        .containsIgnoringCase("unpack it")
        .containsPattern("(^|\\s)packed (is|has)");
  }

  @Test
  void anotherFileAndADirectoryAreNoSnapshot() throws IOException {
    Path text = Files.writeString(directory.resolve("text"), "text");
    assertThat(refusal(text)).contains("is not a snapshot file, or is incomplete");
    assertThat(refusal(directory)).contains(directory + " is a directory");
  }
}
