package sys.storage.raft.backup;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.backup.encryption.BackupKeys;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.engine.admin.export.LogAnswer;
import sys.storage.raft.engine.admin.export.LogMark;
import sys.storage.raft.engine.admin.export.LogPage;

/** Finds the entry after which an archiver continues, among the files that are in the store. */
record ArchiveStart(BackupSource calls, String member, BackupStore store) {

  /**
   * Returns the end of the archived log if the member can continue it. Returns empty if a new
   * backup is needed.
   *
   * @param backups the owner's backups, oldest first
   */
  Optional<LogMark> find(List<Manifest> backups) throws IOException, InterruptedException {
    // A restore starts from the newest backup, so that backup must be of the current history, and
    // the present keys must open it.
    BackupKeys keys = store.keys();
    if (backups.isEmpty() || !backups.getLast().key().map(keys::has).orElse(true)) {
      return Optional.empty();
    }
    Optional<LogMark> end = endOfLog(backups.getLast());
    if (end.isEmpty() || !canContinue(end.get())) {
      return Optional.empty();
    }
    if (end.get().index() > backups.getLast().index()) {
      return end;
    }
    // The backup was taken while the archiver was away. Starting there would leave a gap.
    for (Manifest earlier : backups.subList(0, backups.size() - 1).reversed()) {
      Optional<LogMark> archived = endOfLog(earlier).filter(it -> it.index() > earlier.index());
      if (archived.isPresent()) {
        // A log that passes the newest backup without continuing it is of an earlier history.
        return canContinue(archived.get()) && archived.get().index() <= end.get().index()
            ? archived
            : end;
      }
    }
    return end;
  }

  /** Returns empty if a damaged file hides the end. */
  private Optional<LogMark> endOfLog(Manifest backup) throws IOException {
    try {
      var chain = new ArchiveChain(store, backup);
      var _ = chain.follow(_ -> true);
      return Optional.of(chain.reached());
    } catch (UnusableBackupException _) {
      return Optional.empty();
    }
  }

  private boolean canContinue(LogMark last) throws IOException, InterruptedException {
    LogAnswer answer = calls.log(member, last, Optional.empty());
    if (answer instanceof LogPage page && !page.confirmed()) {
      throw LogArchiver.notCurrent(member);
    }
    return answer instanceof LogPage;
  }
}
