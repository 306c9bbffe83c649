package sys.storage.raft.backup;

import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.engine.storage.snapshot.TransferThrottle;

/** Makes and checks backups in any store, for tests of other packages. */
public record StoreBackups(BackupStore store) {

  /** Backs up a cluster named demo, keeps its last two backups, and returns the new name. */
  public String make(String name, URI member, Clock clock)
      throws IOException, InterruptedException {
    try (var calls = new MemberAdminClient(Optional.empty(), AdminSecrets.NONE)) {
      Manifest made =
          new BackupTaker(calls, store, clock)
              .make(
                  new BackupTaker.Order(
                      "demo", name, name, true, Owner.NONE, BackupTaker.Quorum.REQUIRED, false),
                  List.of(member.toString()),
                  new TransferThrottle(0),
                  _ -> {});
      new BackupCleanup(
              store, new Retention(2, 0, Retention.Series.SCHEDULED), Owner.NONE, Set.of(), clock)
          .run(BackupFolder.of(made.name()));
      return made.name();
    }
  }

  /** Reads a whole backup, compares its checksums, and returns its size in bytes. */
  public long check(String name) throws IOException, InterruptedException {
    StoredBackup backup = StoredBackup.find(store, name);
    backup.read((_, _) -> {});
    return backup.sizeBytes();
  }
}
