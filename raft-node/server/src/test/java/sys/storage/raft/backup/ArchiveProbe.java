package sys.storage.raft.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.backup.store.VolumeStore;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.admin.export.LogMark;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.read.StateHash;
import sys.storage.raft.engine.storage.snapshot.StandaloneSnapshotFiles;

/** A directory with backups and an archived log, for tests of other packages. */
public final class ArchiveProbe implements AutoCloseable {

  private static final String FOLDER = "demo-00000000";
  private static final UUID CLUSTER = new UUID(0, 1);

  private final Path directory;
  private final BackupStore store;

  public ArchiveProbe(Path directory) throws IOException {
    this.directory = directory;
    this.store = new VolumeStore(Files.createDirectories(directory.resolve("store")));
  }

  /** Backs a state up as it is. */
  public void backUp(String name, KeyValueState state, Instant taken) throws IOException {
    Path file = directory.resolve(name);
    long index;
    try (var capture = state.capture()) {
      index = capture.metadata().index();
      StandaloneSnapshotFiles.save(file, CLUSTER, capture.metadata(), capture);
    }
    byte[] bytes = Files.readAllBytes(file);
    String whole = FOLDER + "/" + name;
    try (BackupStore.Upload upload = store.create(whole + Manifest.DATA)) {
      upload.write(bytes);
      upload.finish();
    }
    String hash = BackupTaker.sha256(bytes);
    new Manifest(
            Manifest.FORMAT,
            whole,
            name,
            CLUSTER,
            "demo-0",
            index,
            state.revision(),
            taken.toString(),
            false,
            bytes.length,
            hash,
            bytes.length,
            List.of(hash),
            Optional.empty(),
            Optional.of(index),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty())
        .write(store);
  }

  /** Archives entries in a file of their own, which continues the given entry. */
  public void archive(LogMark previous, List<Entry> entries, Instant newest) throws IOException {
    var draft = new ArchivedLog.Draft(0, previous);
    draft.add(entries, newest);
    var _ = draft.write(store, ArchivedLog.folder(FOLDER), Owner.NONE);
  }

  public StateHash at(long revision) throws IOException, InterruptedException {
    return at(new PointInTimeOptions(Optional.of(revision), Optional.empty()));
  }

  public StateHash at(Instant time) throws IOException, InterruptedException {
    return at(new PointInTimeOptions(Optional.empty(), Optional.of(time)));
  }

  private StateHash at(PointInTimeOptions moment) throws IOException, InterruptedException {
    try (PointInTimeState past = PointInTimeState.at(store, FOLDER, moment, directory)) {
      return past.state().hash();
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
