package sys.storage.raft.engine.standby;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.common.base.Utf8;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.StandbyStatus.Diverged;
import sys.storage.raft.disk.PrivateFiles;
import sys.storage.raft.engine.resources.memory.Spool;
import sys.storage.raft.engine.state.keyspace.history.ChangeEvent;
import sys.storage.raft.engine.state.standby.DivergedWrites;
import sys.storage.raft.engine.state.standby.StandbyStorage;

/**
 * A standby's files in the data directory. They are not part of snapshots, so the credentials never
 * reach a backup or another cluster.
 *
 * <p>Diverged writes are in {@code diverged-AFTER-LAST.jsonl}. The first line has {@code
 * afterRevision}, {@code lastRevision} and {@code compactedRevision}. Each further line has {@code
 * revision}, {@code type}, {@code key} and, for a put, {@code value}; binary data is in {@code
 * keyBase64} and {@code valueBase64}. etcd clients see these revisions higher by 1. After a
 * recovery from a lost majority, the file may start with a few writes that both clusters have.
 */
public final class StandbyFiles implements StandbyStorage {

  private static final Logger log = LoggerFactory.getLogger(StandbyFiles.class);

  private static final String ACCESS = "primary-access.json";
  private static final String FORMER_ETCD = "former-etcd.json";
  private static final String SHARED_PORT = "port-of-etcd";

  private final Path directory;

  public StandbyFiles(Path directory) {
    this.directory = directory;
  }

  /**
   * The stored endpoints and credentials of the primary.
   *
   * @param clusterId the only cluster that may use these credentials. This prevents a cluster that
   *     is created from a copy of this disk from taking over from the original cluster's primary
   */
  record StoredAccess(UUID clusterId, PrimaryAccess access) {}

  /**
   * A damaged file counts as missing, because the operator then sends the endpoints and credentials
   * again.
   */
  Optional<StoredAccess> readAccess() {
    return readAccess(directory.resolve(ACCESS));
  }

  private static Optional<StoredAccess> readAccess(Path file) {
    try {
      return Files.exists(file)
          ? Optional.of(Json.read(Files.readAllBytes(file), StoredAccess.class))
          : Optional.empty();
    } catch (IOException e) {
      // The exception's message may quote the credentials.
      log.warn("{} is ignored, because it cannot be read: {}", file, e.getClass().getSimpleName());
      return Optional.empty();
    }
  }

  void writeAccess(Optional<StoredAccess> access) throws IOException {
    Path file = directory.resolve(ACCESS);
    if (access.isPresent()) {
      replace(file, out -> out.write(Json.MAPPER.writeValueAsBytes(access.get())));
    } else {
      Files.deleteIfExists(file);
      syncDirectory();
    }
  }

  /**
   * Keeps what a probe of the replaced etcd needs: its endpoints and the certificates, but no
   * password.
   */
  public void keepFormerEtcd(UUID clusterId, PrimaryAccess etcd) throws IOException {
    var kept =
        new StoredAccess(
            clusterId,
            new PrimaryAccess(
                etcd.version(),
                etcd.endpoints(),
                Optional.empty(),
                etcd.authority(),
                etcd.certificate(),
                etcd.key(),
                Optional.empty(),
                Optional.empty()));
    replace(directory.resolve(FORMER_ETCD), out -> out.write(Json.MAPPER.writeValueAsBytes(kept)));
  }

  /** Reads what {@link #keepFormerEtcd} kept, or deletes it if that was before {@code oldest}. */
  public Optional<PrimaryAccess> readFormerEtcd(UUID clusterId, Instant oldest) throws IOException {
    Path file = directory.resolve(FORMER_ETCD);
    if (Files.exists(file) && Files.getLastModifiedTime(file).toInstant().isBefore(oldest)) {
      Files.delete(file);
    }
    return readAccess(file)
        .filter(it -> it.clusterId().equals(clusterId))
        .map(StoredAccess::access);
  }

  /** The address at which this member has found the followed etcd listening, if any. */
  public Optional<String> readSharedPort() throws IOException {
    Path file = directory.resolve(SHARED_PORT);
    return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
  }

  public void writeSharedPort(Optional<String> address) throws IOException {
    Path file = directory.resolve(SHARED_PORT);
    if (address.isPresent()) {
      replace(file, out -> out.write(address.get().getBytes(StandardCharsets.UTF_8)));
    } else {
      Files.deleteIfExists(file);
    }
  }

  /**
   * Returns the file with a range of diverged writes, which are writes of this cluster that the new
   * primary lacks. A member that was not running when the writes were saved may lack the file.
   */
  public Path fileOf(Diverged range) {
    return directory.resolve(
        "diverged-%d-%d.jsonl".formatted(range.afterRevision(), range.lastRevision()));
  }

  @Override
  public void keep(DivergedWrites writes) throws IOException {
    Path file = fileOf(writes.range());
    replace(file, out -> write(writes, out));
    log.warn(
        "the new primary lacks this cluster's writes after revision {}: they are saved in {}",
        writes.range().afterRevision(),
        file);
  }

  private static void write(DivergedWrites writes, OutputStream out) throws IOException {
    try (JsonGenerator json = Json.MAPPER.createGenerator(out)) {
      json.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET).setRootValueSeparator(null);
      json.writeStartObject();
      json.writeNumberField("afterRevision", writes.range().afterRevision());
      json.writeNumberField("lastRevision", writes.range().lastRevision());
      json.writeNumberField("compactedRevision", writes.compactedRevision());
      json.writeEndObject();
      json.writeRaw('\n');
      writes.forEach(write -> write(write, json));
    }
  }

  private static void write(ChangeEvent write, JsonGenerator json) throws IOException {
    json.writeStartObject();
    json.writeNumberField("revision", write.revision());
    json.writeStringField("type", write instanceof ChangeEvent.Written ? "put" : "delete");
    bytes("key", write.key().bytes(), json);
    if (write instanceof ChangeEvent.Written written) {
      bytes("value", written.keyValue().value().bytes(), json);
    }
    json.writeEndObject();
    json.writeRaw('\n');
  }

  private static void bytes(String field, byte[] bytes, JsonGenerator json) throws IOException {
    if (Utf8.isWellFormed(bytes)) {
      json.writeFieldName(field);
      json.writeUTF8String(bytes, 0, bytes.length);
    } else {
      json.writeBinaryField(field + "Base64", bytes);
    }
  }

  @FunctionalInterface
  private interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  private void replace(Path file, Content content) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
    Files.deleteIfExists(temporary);
    var ownerOnly =
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
    try (FileChannel channel = FileChannel.open(temporary, Set.of(CREATE_NEW, WRITE), ownerOnly)) {
      content.writeTo(Channels.newOutputStream(channel));
      channel.force(true);
    }
    Files.move(temporary, file, ATOMIC_MOVE);
    syncDirectory();
  }

  private void syncDirectory() throws IOException {
    try (FileChannel channel = FileChannel.open(directory, READ)) {
      channel.force(true);
    }
  }

  public Path etcdDownload() {
    return directory.resolve("etcd-snapshot.tmp");
  }

  /** Frees the space of a download that a crash has interrupted. */
  public void deleteEtcdDownload() {
    try {
      Files.deleteIfExists(etcdDownload());
    } catch (IOException e) {
      log.warn("{} is not needed, but cannot be deleted: {}", etcdDownload(), e.toString());
    }
  }

  /** The file is unlinked when it is opened, so it disappears however the process ends. */
  @Override
  public Spool newSpool() throws IOException {
    Path file = directory.resolve("arriving-snapshot.tmp");
    return new FileSpool(PrivateFiles.open(file, CREATE, READ, WRITE, DELETE_ON_CLOSE));
  }
}
