package sys.storage.raft.backup;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.client.Json;
import sys.storage.raft.engine.admin.export.LogMark;

/**
 * An archiver's statement of how far the archive is complete. Without it, a restore could not tell
 * an idle cluster from an archive that has stopped.
 *
 * <p>Each is a new, empty file, because a bucket may refuse to overwrite or to read a file. Its
 * name is {@code checkpoint-SECONDS.NANOS-INDEX.tTERM-TIME.OWNER}. Releases up to 0.5.0 rewrote one
 * file, {@code checkpoint.OWNER.json}, with this record as JSON.
 *
 * @param until the log up to {@code lastEntry} has every write that was acknowledged before this
 *     time, such as {@code 2026-12-23T03:00:07Z}
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record ArchiveCheckpoint(LogMark lastEntry, String until) {

  private static final String OWNER = "(?:\\.(?<owner>[0-9a-f]+))?";
  private static final Pattern NAME =
      Pattern.compile(
          ".*/checkpoint-([0-9]{12})\\.([0-9]{9})-([0-9]{1,18})\\.t([0-9]{1,18})-([0-9]{1,18})"
              + OWNER);
  private static final Pattern EARLIER_NAME = Pattern.compile(".*/checkpoint" + OWNER + "\\.json");
  private static final int MAX_BYTES = 4 << 10;

  ArchiveCheckpoint {
    var _ = Instant.parse(until);
  }

  Instant time() {
    return Instant.parse(until);
  }

  void write(BackupStore store, String folder, Owner owner) throws IOException {
    Instant time = time();
    store.write(
        "%s/checkpoint-%012d.%09d-%d.t%d-%d%s"
            .formatted(
                folder,
                time.getEpochSecond(),
                time.getNano(),
                lastEntry.index(),
                lastEntry.term(),
                lastEntry.logTimeMillis(),
                owner.suffix()),
        new byte[0]);
  }

  /** Reads the checkpoints that may be an owner's. An unreadable file proves nothing. */
  static List<ArchiveCheckpoint> read(BackupStore store, String folder, Owner owner)
      throws IOException {
    var found = new ArrayList<ArchiveCheckpoint>();
    for (Map.Entry<String, BackupStore.Listed> file : store.files(folder).entrySet()) {
      Matcher name = NAME.matcher(file.getKey());
      Matcher earlier = EARLIER_NAME.matcher(file.getKey());
      if (name.matches() && ownerIn(name).shares(owner)) {
        found.add(
            new ArchiveCheckpoint(
                new LogMark(number(name, 3), number(name, 4), number(name, 5)),
                Instant.ofEpochSecond(number(name, 1), number(name, 2)).toString()));
      } else if (earlier.matches()
          && ownerIn(earlier).shares(owner)
          && file.getValue().sizeBytes() > 0) {
        parse(new StoredFile(store, file.getKey())).ifPresent(found::add);
      }
    }
    return found;
  }

  /** Returns the names of an owner's checkpoints that a newer one has replaced, oldest first. */
  static List<String> replaced(Map<String, BackupStore.Listed> files, Owner owner) {
    List<String> own =
        files.entrySet().stream()
            .filter(it -> isOf(NAME, it.getKey(), owner) || isOf(EARLIER_NAME, it.getKey(), owner))
            .sorted(
                Comparator.comparing(
                        (Map.Entry<String, BackupStore.Listed> it) -> it.getValue().written())
                    .thenComparing(it -> isOf(NAME, it.getKey(), owner)))
            .map(Map.Entry::getKey)
            .toList();
    return own.subList(0, Math.max(0, own.size() - 1));
  }

  private static boolean isOf(Pattern form, String file, Owner owner) {
    Matcher name = form.matcher(file);
    return name.matches() && ownerIn(name).equals(owner);
  }

  private static Owner ownerIn(Matcher name) {
    return Optional.ofNullable(name.group("owner")).map(Owner::new).orElse(Owner.NONE);
  }

  private static long number(Matcher name, int group) {
    return Long.parseLong(name.group(group));
  }

  private static Optional<ArchiveCheckpoint> parse(StoredFile file) throws IOException {
    try {
      return Optional.of(Json.read(file.read(0, MAX_BYTES), ArchiveCheckpoint.class));
    } catch (JsonProcessingException | UnusableBackupException | NoSuchFileException _) {
      return Optional.empty();
    }
  }
}
