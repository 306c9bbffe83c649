package sys.storage.raft.backup.store;

import java.io.IOException;
import sys.storage.raft.backup.encryption.BackupKeys;

/** A store whose backups and log files are encrypted. */
public final class KeyedStore extends ForwardingStore {

  private final Source source;

  /** Is asked for each file, so that a running archiver follows a change of the key. */
  @FunctionalInterface
  public interface Source {
    BackupKeys current() throws IOException;
  }

  public KeyedStore(BackupStore store, Source source) {
    super(store);
    this.source = source;
  }

  @Override
  public BackupKeys keys() throws IOException {
    return source.current();
  }
}
