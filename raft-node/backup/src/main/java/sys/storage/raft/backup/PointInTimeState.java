package sys.storage.raft.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.admin.export.LogMark;
import sys.storage.raft.engine.resources.memory.ProcessLimits;
import sys.storage.raft.engine.standby.StandbyFiles;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.keyspace.history.HistoryRetention;
import sys.storage.raft.engine.state.standby.DivergedWrites;
import sys.storage.raft.engine.state.standby.StandbyStorage;
import sys.storage.raft.engine.storage.snapshot.EtcdctlSnapshotFormat;
import sys.storage.raft.engine.storage.snapshot.ProgressListener;
import sys.storage.raft.engine.storage.snapshot.StandaloneSnapshotFiles;

/**
 * The state of a cluster at a point in the past. The state is built by replaying the archived log
 * on the last backup before that point. It needs as much memory as a member. Not thread-safe.
 */
public final class PointInTimeState implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(PointInTimeState.class);

  private final KeyValueState state;
  private final BackupStore store;
  private final PointInTimeOptions moment;
  private final Manifest backup;
  private final List<String> warnings = new ArrayList<>();

  /** The time of the last replayed entry; empty while the state is still that of the backup. */
  private Optional<Instant> replayed = Optional.empty();

  private final List<String> plainFiles = new ArrayList<>();
  private boolean endsEarly;

  /** Why the state is not the one that was asked for. */
  private Optional<String> miss = Optional.empty();

  /** The time up to which the state is known to be the cluster's latest. */
  private Optional<Instant> provenUntil = Optional.empty();

  /** A standby's log contains whole snapshots of its primary, which do not fit on the heap. */
  private record Spools(Path directory) implements StandbyStorage {
    @Override
    public Spool newSpool() throws IOException {
      return new StandbyFiles(directory).newSpool();
    }

    @Override
    public void keep(DivergedWrites writes) {
      // The members have saved these writes when they executed the entry.
    }
  }

  private PointInTimeState(
      BackupStore store, PointInTimeOptions moment, Manifest backup, Path directory) {
    this.state =
        new KeyValueState(
            HistoryLimits.DEFAULTS,
            new Spools(directory),
            HistoryPins.Limits.ofOneReader(ProcessLimits.ofThisProcess().stateBytes()),
            HistoryRetention.NONE);
    this.store = store;
    this.moment = moment;
    this.backup = backup;
  }

  /**
   * Loads the backup to start from, and replays the log up to the moment.
   *
   * @param name the name of a backup with its folder; if a moment is given, the folder is enough
   * @param directory a working directory with room for a backup; the temporary file is deleted
   * @throws UnusableBackupException when the state at that moment cannot be recovered
   */
  public static PointInTimeState at(
      BackupStore store, String name, PointInTimeOptions moment, Path directory)
      throws IOException, InterruptedException {
    if (!moment.isGiven()) {
      return load(store, moment, List.of(named(store, name)), directory);
    }
    BackupFolder folder = BackupFolder.read(store, BackupFolder.of(name));

    List<Manifest> before =
        folder.startingPoints(folder.ownerOf(name)).stream().filter(moment::isReachedFrom).toList();
    if (before.isEmpty()) {
      throw new UnusableBackupException(
          "no backup in %s of %s was taken at or before %s%s"
              .formatted(
                  BackupFolder.of(name),
                  store.describe(),
                  moment,
                  folder.problems().stream()
                      .findFirst()
                      .map(text -> "; " + text)
                      .orElse(folder.backups().isEmpty() ? store.adviceIfMissing() : "")));
    }
    PointInTimeState past = load(store, moment, before, directory);
    try {
      past.replay(folder);
      return past;
    } catch (IOException | RuntimeException e) {
      past.close();
      throw e;
    }
  }

  /** Loads the state at a moment, and fails if the archive has only an earlier or a later one. */
  static PointInTimeState exactly(
      BackupStore store, String name, PointInTimeOptions moment, Path directory)
      throws IOException, InterruptedException {
    PointInTimeState past = at(store, name, moment, directory);
    if (past.miss.isPresent()) {
      past.close();
      throw new UnusableBackupException(past.miss.get());
    }
    return past;
  }

  private static Manifest named(BackupStore store, String name) throws IOException {
    return Manifest.read(store, Manifest.file(name))
        .orElseThrow(() ->
            new UnusableBackupException(
                "%s has no backup %s%s"
                    .formatted(store.describe(), name, store.adviceIfMissing())));
  }

  /** Loads the newest of the backups that can be used. */
  private static PointInTimeState load(
      BackupStore store, PointInTimeOptions moment, List<Manifest> backups, Path directory)
      throws IOException, InterruptedException {
    var failures = new ArrayList<UnusableBackupException>();
    for (Manifest backup : backups.reversed()) {
      var past = new PointInTimeState(store, moment, backup, directory);
      try {
        past.restore(directory);
        return past;
      } catch (IOException | InterruptedException | RuntimeException e) {
        past.close();
        if (!(e instanceof UnusableBackupException unusable)) {
          throw e;
        }
        failures.add(unusable);
        if (failures.size() < backups.size()) {
          log.warn("trying an earlier backup: {}", e.getMessage());
        }
      }
    }
    throw failures.getFirst();
  }

  private void restore(Path directory) throws IOException, InterruptedException {
    Path file = Files.createTempFile(directory, "backup", Manifest.DATA);
    try {
      try (OutputStream out = Files.newOutputStream(file)) {
        StoredBackup.find(store, backup.name()).read((_, part) -> out.write(part));
      }
      StandaloneSnapshotFiles.cut(file, EtcdctlSnapshotFormat.check(file, ProgressListener.UNSEEN));
      try (var input = StandaloneSnapshotFiles.open(file)) {
        state.restore(input);
      }
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private void replay(BackupFolder folder) throws IOException {
    // A running archiver may write a checkpoint that is ahead of the files that were listed before.
    List<ArchiveCheckpoint> checkpoints =
        ArchiveCheckpoint.read(
            store, ArchivedLog.folder(BackupFolder.of(backup.name())), backup.owner());
    var chain = new ArchiveChain(store, backup);
    if (!hasRevision() && chain.follow(this::replayFile)) {
      checkEnd(chain, folder, checkpoints);
    }
    if (moment.revision().filter(wanted -> wanted != state.revision()).isPresent()) {
      miss =
          Optional.of(
              "no entry of the log ends at %s: the next revision that can be restored is %d"
                  .formatted(moment, etcdRevision()));
      warnings.add(miss.get());
    }
    if (folder.hasRivalOf(backup)) {
      warnings.add(
          "the folder also has backups of another RaftCluster with the same cluster ID. This restore follows %s; name a backup of the other one to follow that"
              .formatted(backup.name()));
      if (moment.isLatest()) {
        miss =
            Optional.of(
                "two clusters have written to %s at the same time, as a copy of the volumes does: name one of the backups that raft-node backups lists, and a time"
                    .formatted(BackupFolder.of(backup.name())));
      }
    }
  }

  private boolean replayFile(ArchivedLog file) throws IOException {
    if (file.key().isEmpty()) {
      plainFiles.add(file.name());
    }
    return file.read(store, this::execute);
  }

  private long etcdRevision() {
    return EtcdRevisions.toEtcd(state.revision());
  }

  private boolean execute(Entry entry, Instant committed) {
    if (entry.index() <= state.appliedIndex()) {
      return true; // Already applied: files may overlap.
    }
    if (moment.time().filter(committed::isAfter).isPresent()) {
      return false;
    }
    var _ = state.apply(List.of(entry));
    replayed = Optional.of(committed);
    return !hasRevision();
  }

  private boolean hasRevision() {
    return moment.revision().filter(wanted -> state.revision() >= wanted).isPresent();
  }

  /** The log has ended before an entry proved that the moment was reached. */
  private void checkEnd(
      ArchiveChain chain, BackupFolder folder, List<ArchiveCheckpoint> checkpoints)
      throws IOException {
    LogMark end = chain.reached();
    Optional<Instant> completeUntil =
        Stream.concat(
                Stream.of(time()).filter(_ -> replayed.isPresent() || backup.confirmed()),
                checkpoints.stream()
                    .filter(it -> it.lastEntry().equals(end))
                    .map(ArchiveCheckpoint::time))
            .max(Comparator.naturalOrder());
    if (moment.revision().isEmpty()
        && moment
            .time()
            .flatMap(wanted -> completeUntil.filter(until -> !wanted.isAfter(until)))
            .isPresent()) {
      return;
    }
    chain.requireNoDamage();
    boolean clusterWentOn =
        chain.endsAtUnlinkedGap()
            || (moment.revision().isPresent() && chain.hasFilesBeyond())
            || folder.ownedBy(backup.owner()).stream().anyMatch(this::hasLaterState)
            || checkpoints.stream()
                .anyMatch(it ->
                    !it.lastEntry().equals(end)
                        && it.time().isAfter(backup.taken())
                        && it.lastEntry().index() > end.index());
    if (clusterWentOn) {
      throw new UnusableBackupException(
          ("cannot recover %s: the archived log in %s has a gap between revision %d, as of %s, and"
                  + " later entries. Restore to that time, or to a time after the next backup")
              .formatted(moment, store.describe(), etcdRevision(), time()));
    }
    if (moment.revision().isPresent()) {
      throw new UnusableBackupException(
          "the archived log in %s ends at revision %d, as of %s, before %s"
              .formatted(store.describe(), etcdRevision(), time(), moment));
    }
    if (moment.isLatest()) {
      endAtLatest(folder, completeUntil);
      return;
    }
    miss =
        Optional.of(
            "cannot reach %s: the last moment that %s proves is %s, at revision %d. Name only the folder %s to restore that. If the log was archived elsewhere, name that destination"
                .formatted(
                    moment,
                    store.describe(),
                    completeUntil.orElse(time()),
                    etcdRevision(),
                    BackupFolder.of(backup.name())));
    endsEarly = true;
    warnings.add(
        completeUntil
            .map(until ->
                "the archive ends at %s, before the requested time %s: any later writes are missing"
                    .formatted(until, moment))
            .orElseGet(() -> RestoreReport.of(backup).warning().orElseThrow()));
  }

  private void endAtLatest(BackupFolder folder, Optional<Instant> completeUntil) {
    provenUntil = completeUntil;
    if (completeUntil.isEmpty()) {
      RestoreReport.of(backup).warning().ifPresent(warnings::add);
    }
    miss =
        folder.unreadable().stream()
            .filter(it -> it.written().isAfter(completeUntil.orElse(time())))
            .findFirst()
            .map(it ->
                "the last moment that can be restored is %s, but a later backup exists: %s"
                    .formatted(completeUntil.orElse(time()), it.problem()));
  }

  private boolean hasLaterState(Manifest other) {
    return Manifest.OLDEST_FIRST.compare(other, backup) > 0
        && (other.revision() > state.revision()
            || (other.confirmed()
                && other.revision() < state.revision()
                && other.taken().isAfter(time())));
  }

  /** An entry that was not committed yet when the backup was taken is older than the backup. */
  private Instant time() {
    return replayed
        .filter(last -> !backup.confirmed() || last.isAfter(backup.taken()))
        .orElse(backup.taken());
  }

  /** Returns what has been reached. */
  public RestoreReport report() {
    return moment.isGiven()
        ? new RestoreReport(
            backup.name(),
            state.revision(),
            provenUntil.orElse(time()).toString(),
            Optional.of(String.join("; ", warnings)).filter(text -> !text.isEmpty()),
            List.of())
        : RestoreReport.of(backup);
  }

  /** The backup and the replayed log files that are not encrypted. */
  List<String> plainFiles() {
    return Stream.concat(
            Stream.of(backup).filter(it -> it.key().isEmpty()).map(Manifest::name),
            plainFiles.stream())
        .toList();
  }

  /** Whether the archive ends before the requested time, so that writes may be missing. */
  boolean endsEarly() {
    return endsEarly;
  }

  /** The backup on which the log was replayed. */
  Manifest backup() {
    return backup;
  }

  public KeyValueState state() {
    return state;
  }

  /** Writes the state as {@code etcdctl snapshot save} would have done at that moment. */
  void save(Path file) throws IOException {
    try (var capture = state.capture()) {
      StandaloneSnapshotFiles.save(file, backup.clusterId(), capture.metadata(), capture);
    }
  }

  @Override
  public void close() {
    state.close();
  }
}
