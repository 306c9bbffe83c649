package sys.storage.raft.tools.command;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;
import sys.storage.raft.backup.encryption.BackupKeys;
import sys.storage.raft.backup.encryption.KeyFile;
import sys.storage.raft.engine.storage.snapshot.ProgressListener;

/** Lets {@code restore} and {@code export} read an encrypted backup. */
final class KeyFileOption {

  private static final int PART_BYTES = 64 << 10;

  @Option(
      names = "--key-file",
      paramLabel = "FILE",
      description = "File with age keys, one of which opens an encrypted backup.")
  private Optional<String> keyFile = Optional.empty();

  /** Creates an empty file that only its owner can read. */
  @FunctionalInterface
  interface PlainCopy {
    Path create() throws IOException;
  }

  /**
   * Opens a backup. Both commands jump around in it, so an encrypted one is decrypted first.
   *
   * @param copy is created once a key fits, and deleted when the result is closed
   */
  SourceFile open(Path given, PlainCopy copy, ProgressListener progress) throws IOException {
    if (!BackupKeys.isEncrypted(
        MoreFiles.asByteSource(given).slice(0, BackupKeys.MAGIC_BYTES).read())) {
      return new SourceFile(given, given);
    }
    BackupKeys keys =
        keyFile.isEmpty() ? BackupKeys.NONE : new KeyFile(keyFile.get(), List.of()).current();
    try (FileChannel in = FileChannel.open(given);
        ReadableByteChannel plain = keys.reader(in, given.toString(), Optional.empty())) {
      var source = new SourceFile(given, copy.create());
      source.file().toFile().deleteOnExit(); // Also after Ctrl-C.
      try (FileChannel out = FileChannel.open(source.file(), StandardOpenOption.WRITE)) {
        ByteBuffer part = ByteBuffer.allocateDirect(PART_BYTES);
        while (plain.read(part.clear()) >= 0) {
          for (part.flip(); part.hasRemaining(); ) {
            var _ = out.write(part);
          }
          progress.at("decrypting the file", in.position(), in.size());
        }
        return source;
      } catch (IOException e) {
        source.close();
        throw e;
      }
    }
  }
}
