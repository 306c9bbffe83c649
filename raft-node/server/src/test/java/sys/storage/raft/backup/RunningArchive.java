package sys.storage.raft.backup;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.backup.store.VolumeStore;
import sys.storage.raft.client.admin.AdminSecrets;

/** An archive of the log that works when a test lets it. */
public final class RunningArchive implements AutoCloseable {

  private final MemberAdminClient calls;
  private final BackupStore store;
  private final LogArchiver archive;

  /**
   * @param members addresses of their admin APIs
   */
  public RunningArchive(Path store, List<URI> members) throws IOException {
    this(store, members, Owner.NONE, AdminSecrets.NONE);
  }

  public RunningArchive(Path store, List<URI> members, Owner owner, AdminSecrets secrets)
      throws IOException {
    this(new VolumeStore(store), members, owner, secrets);
  }

  RunningArchive(BackupStore store, List<URI> members, Owner owner, AdminSecrets secrets)
      throws IOException {
    this.calls = new MemberAdminClient(Optional.empty(), secrets);
    this.store = store;
    this.archive =
        new LogArchiver(
            calls,
            this.store,
            Clock.systemUTC(),
            new ArchiveOptions(
                "demo",
                members.stream().map(URI::toString).toList(),
                owner,
                "test",
                Duration.ofDays(1),
                BackupTaker.Quorum.USUAL_PATIENCE));
  }

  /**
   * Takes what the member knows to be committed, and writes it.
   *
   * @return the last entry in the archive
   */
  public long catchUp() throws IOException, InterruptedException {
    while (archive.work()) {
      // There may be more.
    }
    archive.flush();
    return archive.position();
  }

  /** Reads once, and writes only if that fails. Returns the last entry that was read. */
  public long poll() throws IOException, InterruptedException {
    var _ = archive.work();
    return archive.position();
  }

  @Override
  public void close() throws IOException {
    calls.close();
    store.close();
  }
}
