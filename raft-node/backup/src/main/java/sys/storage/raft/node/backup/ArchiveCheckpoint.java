package sys.storage.raft.node.backup;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sys.storage.raft.client.Json;
import sys.storage.raft.node.backup.store.BackupStore;
import sys.storage.raft.node.export.LogMark;

/**
 * The file in which an archiver states how far the archive is complete. Without this file, a
 * restore could not tell an idle cluster from an archive that has stopped.
 *
 * @param until the log up to {@code lastEntry} has every write that was acknowledged before this
 *     time, such as {@code 2026-12-23T03:00:07Z}
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record ArchiveCheckpoint(LogMark lastEntry, String until) {

  private static final String PREFIX = "/checkpoint";
  private static final int MAX_BYTES = 4 << 10;

  ArchiveCheckpoint {
    var _ = Instant.parse(until);
  }

  Instant time() {
    return Instant.parse(until);
  }

  void write(BackupStore store, String folder, Owner owner) throws IOException {
    try (BackupStore.Upload upload = store.create(file(folder, owner))) {
      upload.write(Json.MAPPER.writeValueAsBytes(this));
      upload.finish();
    }
  }

  private static String file(String folder, Owner owner) {
    return folder + PREFIX + owner.suffix() + ".json";
  }

  /**
   * Reads the checkpoints that may be an owner's. A damaged file proves nothing, and is left out.
   */
  static List<ArchiveCheckpoint> read(BackupStore store, String folder, Owner owner)
      throws IOException {
    var found = new ArrayList<ArchiveCheckpoint>();
    for (Map.Entry<String, Long> file : store.sizes(folder).entrySet()) {
      String name = file.getKey();
      boolean matches =
          owner.equals(Owner.NONE)
              ? name.startsWith(folder + PREFIX)
              : name.equals(file(folder, owner)) || name.equals(file(folder, Owner.NONE));
      if (matches && file.getValue() > 0) {
        parse(store.read(name, 0, MAX_BYTES)).ifPresent(found::add);
      }
    }
    return found;
  }

  private static Optional<ArchiveCheckpoint> parse(byte[] json) throws IOException {
    try {
      return Optional.of(Json.read(json, ArchiveCheckpoint.class));
    } catch (JsonProcessingException _) {
      return Optional.empty();
    }
  }
}
