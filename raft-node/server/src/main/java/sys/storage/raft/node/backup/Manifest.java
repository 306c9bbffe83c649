package sys.storage.raft.node.backup;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import sys.storage.raft.client.Json;
import sys.storage.raft.node.backup.store.BackupStore;

/**
 * What is written beside a backup when all of it is there: a backup without it is none.
 *
 * @param format of this record
 * @param name such as {@code demo-1b2c3d4e/monday}
 * @param order identity of the order that the backup was made for
 * @param clusterId the Raft cluster whose state it is
 * @param index log index that it stands for
 * @param takenAt by the clock of the machine that took it, such as {@code 2026-12-23T03:00:07Z}
 * @param scheduled whether it goes when its time is over
 * @param sizeBytes of the file
 * @param sha256 of the file
 * @param partBytes length of each part but the last
 * @param parts SHA-256 of each
 * @param stateHash of keys with their revisions, leases and users, as the member had them in its
 *     memory; absent in backups of earlier releases
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonIgnoreProperties(ignoreUnknown = true)
record Manifest(
    int format,
    String name,
    String order,
    UUID clusterId,
    String member,
    long index,
    long revision,
    String takenAt,
    boolean scheduled,
    long sizeBytes,
    String sha256,
    int partBytes,
    List<String> parts,
    Optional<String> stateHash) {

  static final int FORMAT = 1;

  /** Ends the name of the file with the state. */
  static final String DATA = ".snapshot";

  private static final String SUFFIX = ".json";
  private static final int MAX_BYTES = 4 << 20;

  Manifest {
    parts = List.copyOf(parts);
  }

  /** Name of the file with this record. */
  static String file(String backup) {
    return backup + SUFFIX;
  }

  /** Whether a file is a record like this. */
  private static boolean isOne(String file) {
    return file.endsWith(SUFFIX);
  }

  /**
   * Reads the record of a backup; empty when there is no whole backup of that name.
   *
   * @param file as {@link #file} names it
   * @throws IOException when it cannot be read, or is of a later release
   */
  static Optional<Manifest> read(BackupStore store, String file) throws IOException {
    OptionalLong size = store.size(file);
    if (size.isEmpty()) {
      return Optional.empty();
    }
    if (size.getAsLong() > MAX_BYTES) {
      throw new IOException(
          "%s has %d bytes, which is too large for a backup manifest"
              .formatted(file, size.getAsLong()));
    }
    Manifest found;
    try {
      found = Json.read(store.read(file, 0, (int) size.getAsLong()), Manifest.class);
    } catch (JsonProcessingException e) {
      throw new UnusableBackupException(
          "%s is damaged: %s".formatted(file, e.getOriginalMessage()));
    }
    if (found.format > FORMAT) {
      throw new IOException(
          "%s has format %d, but this program reads only up to %d: use a newer release"
              .formatted(file, found.format, FORMAT));
    }
    return Optional.of(found);
  }

  /** Reads the records of all whole backups in a folder. */
  static List<Manifest> list(BackupStore store, String folder) throws IOException {
    var found = new ArrayList<Manifest>();
    for (String file : store.list(folder)) {
      if (isOne(file)) {
        read(store, file).ifPresent(found::add);
      }
    }
    return found;
  }

  void write(BackupStore store) throws IOException {
    try (BackupStore.Upload upload = store.create(file(name))) {
      upload.write(Json.MAPPER.writeValueAsBytes(this));
      upload.finish();
    }
  }

  /** Whether there is a checksum for each part of the file, and none too many. */
  boolean hasAllParts() {
    return partBytes > 0 && parts.size() == Math.ceilDiv(sizeBytes, partBytes);
  }

  Instant taken() {
    return Instant.parse(takenAt);
  }
}
