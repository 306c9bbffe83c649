package sys.storage.raft.backup;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.engine.admin.export.LogMark;

/**
 * Follows the archived log from a backup, file by file. The folder may hold other histories, with
 * other entries at the same indexes. The chain takes only files that continue the entry that it has
 * reached (rule 31 in docs/internals/protocol.md). Not thread-safe.
 */
final class ArchiveChain {

  /** How often the folder is listed again because the archiver has merged a file meanwhile. */
  private static final int LISTINGS = 5;

  private final BackupStore store;
  private final Manifest backup;
  private long index;

  /** The entry at {@link #index}; empty if it is the last one of {@link #lastUnlinked}. */
  private Optional<LogMark> mark;

  private Optional<ArchivedLog> lastUnlinked = Optional.empty();

  /** Whether files of an earlier release, which name no history, can continue the chain. */
  private boolean takesUnlinked;

  private Optional<UnusableBackupException> damage = Optional.empty();
  private List<ArchivedLog> beyond = List.of();

  /** Receives the files in order. The first entries of a file may repeat earlier ones. */
  @FunctionalInterface
  interface Visitor {
    /** Returns whether further files are wanted. */
    boolean visit(ArchivedLog file) throws IOException;
  }

  /**
   * Starts at the last entry of a backup.
   *
   * @throws UnusableBackupException when the backup's data is missing or damaged
   */
  ArchiveChain(BackupStore store, Manifest backup) throws IOException {
    this.store = store;
    this.backup = backup;
    this.index = backup.index();
    this.mark = Optional.of(backup.lastEntry(store));
    this.takesUnlinked = backup.sequence().isEmpty();
  }

  /** Visits the files of the chain. Returns false if the visitor has stopped before the end. */
  boolean follow(Visitor visitor) throws IOException {
    String folder = ArchivedLog.folder(BackupFolder.of(backup.name()));
    for (int listing = 1; ; listing++) {
      try {
        return follow(ArchivedLog.list(store, folder, backup.owner()), visitor);
      } catch (NoSuchFileException merged) {
        if (listing == LISTINGS) {
          throw merged;
        }
      }
    }
  }

  private boolean follow(List<ArchivedLog> files, Visitor visitor) throws IOException {
    for (ArchivedLog file : files) {
      try {
        if (isNext(file)) {
          if (!visitor.visit(file)) {
            return false;
          }
          advance(file);
        }
      } catch (UnusableBackupException e) {
        // Another file may have the same entries.
        damage = Optional.of(e);
      }
    }
    beyond = files.stream().filter(file -> file.first() > index + 1).toList();
    return true;
  }

  private boolean isNext(ArchivedLog file) throws IOException {
    if (file.first() > index + 1 || file.last() < index) {
      return false;
    }
    if (file.link().isPresent()) {
      return file.last() > index && !isOfEarlierHistory(file) && continues(file, file.link().get());
    }
    if (!takesUnlinked && file.first() <= index && !isOfEarlierHistory(file)) {
      takesUnlinked = file.markAt(store, index).equals(reached());
    }
    return takesUnlinked && file.last() > index;
  }

  private boolean isOfEarlierHistory(ArchivedLog file) {
    return file.history() < backup.history().orElse(0L);
  }

  private boolean continues(ArchivedLog file, ArchivedLog.Link link) throws IOException {
    LogMark shared = file.first() > index ? link.previous() : file.markAt(store, index);
    return shared.equals(reached());
  }

  private void advance(ArchivedLog file) {
    index = file.last();
    mark = file.link().map(ArchivedLog.Link::last);
    takesUnlinked = file.link().isEmpty();
    lastUnlinked = Optional.of(file).filter(_ -> takesUnlinked);
    damage = Optional.empty();
  }

  /** The last entry of the backup or of the visited files. */
  LogMark reached() throws IOException {
    if (mark.isEmpty()) {
      mark = Optional.of(lastUnlinked.orElseThrow().markAt(store, index));
    }
    return mark.get();
  }

  /** Throws if the chain has ended at a damaged file. */
  void requireNoDamage() throws UnusableBackupException {
    if (damage.isPresent()) {
      throw damage.get();
    }
  }

  /** Whether the chain has ended at a gap between two files of an earlier release. */
  boolean endsAtUnlinkedGap() {
    return takesUnlinked && beyond.stream().anyMatch(file -> file.link().isEmpty());
  }

  /** Whether files with higher indexes exist. They may be of another history. */
  boolean hasFilesBeyond() {
    return !beyond.isEmpty();
  }
}
