package sys.storage.raft.tools.command;

import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import sys.storage.raft.client.Json;
import sys.storage.raft.engine.etcdfile.EtcdFile;
import sys.storage.raft.engine.storage.snapshot.EtcdctlSnapshotFormat;

/**
 * The backup or snapshot that a user gives to {@code restore} or {@code export}.
 *
 * @param file the given file, or its decrypted copy
 */
record SourceFile(Path given, Path file) implements Closeable {

  boolean isDecrypted() {
    return !file.equals(given);
  }

  @Override
  public void close() throws IOException {
    if (isDecrypted()) {
      Files.deleteIfExists(file);
    }
  }

  /** Tests for this store's own format first, because a stored value may look like a bbolt page. */
  boolean isOfEtcd() throws IOException {
    return !EtcdctlSnapshotFormat.isOne(file) && EtcdFile.isOne(file);
  }

  void warnIfUnconfirmed(PrintWriter errors) throws IOException {
    if (isMarkedUnconfirmed() || isUnconfirmedByManifest()) {
      errors.printf(
          "warning: %s. Check the newest writes before clients use the new cluster%n",
          EtcdctlSnapshotFormat.unconfirmedWarning(given.toString()));
    }
  }

  private boolean isMarkedUnconfirmed() throws IOException {
    ByteSource bytes = MoreFiles.asByteSource(file);
    return EtcdctlSnapshotFormat.isUnconfirmed(
        bytes.size(), (at, length) -> bytes.slice(at, length).read());
  }

  /** Release 0.2.0 marks a backup only in the manifest beside the file. */
  private boolean isUnconfirmedByManifest() {
    Path manifest = given.resolveSibling(MoreFiles.getNameWithoutExtension(given) + ".json");
    try {
      return Json.MAPPER.readTree(manifest.toFile()).path("unconfirmed").asBoolean();
    } catch (IOException _) {
      return false; // A restore needs no manifest.
    }
  }
}
