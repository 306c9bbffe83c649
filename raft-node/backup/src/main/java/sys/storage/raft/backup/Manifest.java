package sys.storage.raft.backup;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.regex.Pattern;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.client.Json;
import sys.storage.raft.engine.admin.export.LogMark;
import sys.storage.raft.engine.storage.snapshot.StandaloneSnapshotFiles;

/**
 * The metadata file that is written next to a backup once all its data is stored. A backup without
 * a manifest is incomplete.
 *
 * @param format the format version of the manifest
 * @param name the folder and name of the backup, such as {@code demo-1b2c3d4e/monday}
 * @param order the idempotency key of the request for the backup
 * @param clusterId the Raft cluster whose state was backed up
 * @param index the index of the last log entry that the backup includes
 * @param takenAt the time of the backup by the clock of the process that took it, such as {@code
 *     2026-12-23T03:00:07Z}
 * @param scheduled whether the backup is deleted when its retention expires
 * @param sizeBytes the size of the data file
 * @param sha256 the SHA-256 of the data file
 * @param partBytes the length of each part except the last
 * @param parts the SHA-256 of each part
 * @param stateHash the hash of the keys with their revisions, the leases and the users, computed
 *     from the member's memory; absent in backups of earlier releases
 * @param sequence higher than that of the folder's previous backup; absent in backups of earlier
 *     releases
 * @param history the sequence of the backup with which the archiver last started a history, or 0.
 *     No log file of an earlier history continues this backup
 * @param ownerTag see {@link Owner}
 * @param unconfirmed present and true if the backup may lack acknowledged writes, because no
 *     majority was available
 * @param end the last entry that the backup includes; absent in backups of earlier releases
 * @param key the {@link BackupKeys#label} if the data file is encrypted. The size and the checksums
 *     are then those of the encrypted bytes
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonIgnoreProperties(ignoreUnknown = true)
public record Manifest(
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
    Optional<String> stateHash,
    Optional<Long> sequence,
    Optional<Long> history,
    Optional<String> ownerTag,
    Optional<Boolean> unconfirmed,
    Optional<LogMark> end,
    Optional<String> key) {

  static final int FORMAT = 1;

  /** Earlier releases refuse this format by name, instead of reporting damage. */
  static final int ENCRYPTED_FORMAT = 2;

  /** Follows the name of a backup, with a number, if an earlier attempt has used up that name. */
  static final String RETRY = "-retry";

  /**
   * The order in which backups were taken. Neither the time nor the log index is enough: a clock
   * may be wrong, and the index falls when volumes are rolled back.
   */
  static final Comparator<Manifest> OLDEST_FIRST =
      Comparator.<Manifest>comparingLong(backup -> backup.sequence.orElse(0L))
          .thenComparingLong(Manifest::index)
          .thenComparing(Manifest::taken)
          .thenComparing(Manifest::name);

  private static final Pattern BY_ARCHIVER =
      Pattern.compile(".*/archive-[0-9]{8}-[0-9]{6}-[0-9]{3}(" + RETRY + "[0-9]+)?");

  /** The suffix of the data file, which holds the state. */
  static final String DATA = ".snapshot";

  private static final String SUFFIX = ".json";
  private static final int MAX_BYTES = 4 << 20;

  public Manifest {
    parts = List.copyOf(parts);
    var _ = Instant.parse(takenAt);
  }

  /** Returns the name of a backup's manifest file. */
  static String file(String backup) {
    return backup + SUFFIX;
  }

  /** Whether a file name is that of a manifest. */
  static boolean isOne(String file) {
    return file.endsWith(SUFFIX);
  }

  /**
   * Reads the manifest of a backup. Returns empty if there is no complete backup of that name.
   *
   * @param file the name that {@link #file} returns
   * @throws IOException when the manifest cannot be read, or has the format of a later release
   */
  static Optional<Manifest> read(BackupStore store, String file) throws IOException {
    var stored = new StoredFile(store, file);
    OptionalLong size = stored.size();
    if (size.isEmpty()) {
      return Optional.empty();
    }
    if (size.getAsLong() == 0 || size.getAsLong() > MAX_BYTES) {
      throw new UnusableBackupException(
          "%s is damaged: a backup manifest cannot have %d bytes"
              .formatted(file, size.getAsLong()));
    }
    Manifest found;
    try {
      found = Json.read(stored.read(0, (int) size.getAsLong()), Manifest.class);
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (JsonProcessingException e) {
      throw new UnusableBackupException(
          "%s is damaged: %s".formatted(file, e.getOriginalMessage()));
    }
    if (found.format > ENCRYPTED_FORMAT) {
      throw new IOException(
          "%s has format %d, but this program reads only up to %d: use a newer release"
              .formatted(file, found.format, ENCRYPTED_FORMAT));
    }
    return Optional.of(found);
  }

  void write(BackupStore store) throws IOException {
    store.write(file(name), Json.MAPPER.writeValueAsBytes(this));
  }

  /** Whether the manifest has exactly one checksum for each part of the data file. */
  boolean hasAllParts() {
    return partBytes > 0 && parts.size() == Math.ceilDiv(sizeBytes, partBytes);
  }

  public Instant taken() {
    return Instant.parse(takenAt);
  }

  Owner owner() {
    return ownerTag.map(Owner::new).orElse(Owner.NONE);
  }

  /** Whether the backup has every write that was acknowledged before it was requested. */
  public boolean confirmed() {
    return !unconfirmed.orElse(false);
  }

  /** Whether the log archiver took this backup. No RaftBackup exists for such a backup. */
  public boolean takenByArchiver() {
    return scheduled && BY_ARCHIVER.matcher(name).matches();
  }

  /**
   * Returns the entry that the backup ends with.
   *
   * @throws UnusableBackupException when the data file is missing or damaged
   */
  LogMark lastEntry(BackupStore store) throws IOException {
    String file = StoredBackup.find(store, name).file();
    if (end.isPresent()) {
      return end.get();
    }
    try {
      return LogMark.of(
          StandaloneSnapshotFiles.metadata(clusterId, new StoredFile(store, file)::read));
    } catch (IllegalArgumentException e) {
      throw new UnusableBackupException("%s is damaged: %s".formatted(file, e.getMessage()));
    }
  }
}
