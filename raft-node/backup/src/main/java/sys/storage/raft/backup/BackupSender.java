package sys.storage.raft.backup;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.engine.storage.snapshot.TransferThrottle;

/**
 * Sends a backup to a member that belongs to no cluster yet. The member creates a new cluster from
 * the backup. An interrupted restore can always be repeated, because only the member records the
 * progress.
 */
final class BackupSender {

  /** The largest part that a member accepts. */
  private static final int PART_BYTES = 1 << 20;

  private final MemberAdminClient calls;
  private final BackupStore store;
  private final PointInTimeOptions moment;
  private final Path directory;

  /**
   * Prepares a restore.
   *
   * @param moment the point in time to recover; if none is given, the time of the backup
   * @param directory a working directory; if a point in time is given, it needs free space of twice
   *     the size of the state
   */
  BackupSender(
      MemberAdminClient calls, BackupStore store, PointInTimeOptions moment, Path directory) {
    this.calls = calls;
    this.store = store;
    this.moment = moment;
    this.directory = directory;
  }

  /**
   * Sends the backup, and asks the member to restore it.
   *
   * @param name the name of a backup, or of any file that {@code etcdctl snapshot save} has written
   * @param member {@code http://host:port} of the member's admin API
   * @return what was restored; empty if the file has no manifest
   * @throws IOException when the backup is damaged or cannot be read, or the member rejects it
   */
  Optional<RestoreReport> bring(
      String name, URI member, AdminRequest.Restore request, TransferThrottle pace)
      throws IOException, InterruptedException {
    // The member restarts when it restores, and may not respond. A repeated call then needs the
    // report of the first one, because the archive may have grown meanwhile.
    Path note = directory.resolve("restore-%s.json".formatted(request.clusterId()));
    if (calls.status(member).clusterId().equals(Optional.of(request.clusterId()))) {
      return moment.isGiven() ? earlierReport(note) : reportOf(name);
    }
    Optional<RestoreReport> report;
    if (moment.isGiven()) {
      report = Optional.of(sendPast(name, member, pace));
      Files.write(note, Json.MAPPER.writeValueAsBytes(report.get()));
    } else {
      StoredBackup.find(store, name).read((at, part) -> send(member, at, part, pace));
      report = reportOf(name);
    }
    var _ = calls.post(member, "/admin/restore", request, AdminResult.NewCluster.class);
    Files.deleteIfExists(note);
    return report;
  }

  private Optional<RestoreReport> reportOf(String name) throws IOException {
    Optional<Manifest> backup = Manifest.read(store, Manifest.file(name));
    if (backup.isEmpty()) {
      return Optional.empty();
    }
    var notes =
        new ArrayList<>(aboutPlain(backup.get().key().isEmpty() ? List.of(name) : List.of()));
    RestorableTimes.of(store, BackupFolder.of(name))
        .end()
        .filter(backup.get().taken()::isBefore)
        .ifPresent(end ->
            notes.add(
                "later writes, until %s, can be restored by naming only the folder %s"
                    .formatted(end, BackupFolder.of(name))));
    return Optional.of(RestoreReport.of(backup.get()).withNotes(notes));
  }

  /** Whoever can write to the store can forge a file that is not encrypted. */
  private List<String> aboutPlain(List<String> files) throws IOException {
    return files.isEmpty() || !store.keys().encrypts()
        ? List.of()
        : List.of(
            "%s%s was not encrypted, so the key does not vouch for it"
                .formatted(
                    files.getFirst(),
                    files.size() > 1 ? " (and %d more)".formatted(files.size() - 1) : ""));
  }

  private static Optional<RestoreReport> earlierReport(Path note) throws IOException {
    return Files.exists(note)
        ? Optional.of(Json.read(Files.readAllBytes(note), RestoreReport.class))
        : Optional.empty();
  }

  private RestoreReport sendPast(String name, URI member, TransferThrottle pace)
      throws IOException, InterruptedException {
    Path file = Files.createTempFile(directory, "past", Manifest.DATA);
    try {
      Files.delete(file); // Saving creates the file again.
      RestoreReport report;
      try (PointInTimeState past = PointInTimeState.exactly(store, name, moment, directory)) {
        past.save(file);
        report = past.report().withNotes(aboutPlain(past.plainFiles()));
      }
      try (InputStream in = Files.newInputStream(file)) {
        var progress = new ProgressLog("sending the state to " + member, Files.size(file));
        long at = 0;
        for (byte[] part = in.readNBytes(PART_BYTES);
            part.length > 0;
            part = in.readNBytes(PART_BYTES)) {
          send(member, at, part, pace);
          at += part.length;
          progress.reached(at);
        }
      }
      return report;
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private void send(URI member, long offset, byte[] bytes, TransferThrottle pace)
      throws IOException, InterruptedException {
    for (int at = 0; at < bytes.length; at += PART_BYTES) {
      byte[] part = Arrays.copyOfRange(bytes, at, Math.min(bytes.length, at + PART_BYTES));
      calls.post(member, "/admin/restore/" + (offset + at), part);
      pace.passed(part.length);
    }
  }
}
