package sys.storage.raft.backup.store;

import java.io.IOException;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import sys.storage.raft.backup.encryption.BackupKeys;

/** Passes every call on to another store, and owns that store. */
abstract class ForwardingStore implements BackupStore {

  final BackupStore store;

  ForwardingStore(BackupStore store) {
    this.store = store;
  }

  @Override
  public Upload create(String name) throws StoreException {
    return store.create(name);
  }

  @Override
  public OptionalLong size(String name) throws StoreException {
    return store.size(name);
  }

  @Override
  public byte[] read(String name, long offset, int length) throws StoreException {
    return store.read(name, offset, length);
  }

  @Override
  public SortedMap<String, Listed> files(String directory) throws StoreException {
    return store.files(directory);
  }

  @Override
  public SortedSet<String> folders() throws StoreException {
    return store.folders();
  }

  @Override
  public void deleteAbandoned(String directory) throws StoreException {
    store.deleteAbandoned(directory);
  }

  @Override
  public void delete(String name) throws StoreException {
    store.delete(name);
  }

  @Override
  public String describe() {
    return store.describe();
  }

  @Override
  public String adviceIfMissing() {
    return store.adviceIfMissing();
  }

  @Override
  public BackupKeys keys() throws IOException {
    return store.keys();
  }

  @Override
  public void close() {
    store.close();
  }
}
