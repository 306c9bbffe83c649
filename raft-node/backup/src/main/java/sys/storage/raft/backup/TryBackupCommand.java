package sys.storage.raft.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.storage.snapshot.EtcdctlSnapshotFormat;

/** Verifies a backup by restoring it into a temporary member. */
@Command(
    name = "try-backup",
    mixinStandardHelpOptions = true,
    description = {
      "Restores a backup into a temporary member, and compares keys, revisions,"
          + " leases and users with what was recorded when the backup was made.",
      "The command needs as much memory as a member of the cluster. The operator runs it for"
          + " spec.backup.drill.",
      "It exits with 3 if the backup can be restored but was taken without a majority."
    },
    sortOptions = false)
final class TryBackupCommand implements Callable<Integer> {

  private static final int FAILED = 1;
  private static final int UNCONFIRMED = 3;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private BackupStoreOptions destination = new BackupStoreOptions();
  @Mixin private ResultReporter report = new ResultReporter();

  @Option(
      names = "--backup",
      paramLabel = "NAME",
      required = true,
      description = "Name of the backup in the store, including its folder.")
  private String backup = "";

  @Option(
      names = "--work-dir",
      paramLabel = "DIR",
      defaultValue = "${sys:java.io.tmpdir}",
      description =
          "Working directory with free space for twice the size of the backup. The command creates a subdirectory in it and deletes it afterwards."
              + " Default: ${DEFAULT-VALUE}")
  private Path directory = Path.of("");

  /**
   * The result that is reported to the caller of the command.
   *
   * @param good false when the backup itself is at fault, so that a retry would not help
   * @param text the result as a message for the user
   */
  record Result(String backup, boolean good, String text) {}

  @Override
  public Integer call() throws InterruptedException {
    try (BackupStore store = destination.open()) {
      TrialRestore.Found found = new TrialRestore(store, directory).run(backup);
      String text = text(found) + checkLog(store);
      if (found.unconfirmed()) {
        return notGood(
            UNCONFIRMED,
            "%s. It can be restored: %s"
                .formatted(EtcdctlSnapshotFormat.unconfirmedWarning(backup), text));
      }
      report.done(
          spec.commandLine().getOut(),
          new Result(backup, true, text),
          "%s is good: %s".formatted(backup, text));
      return 0;
    } catch (UnusableBackupException.Inaccessible e) {
      report.failed(spec.commandLine().getErr(), e);
      return FAILED;
    } catch (UnusableBackupException e) {
      return notGood(FAILED, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      report.failed(spec.commandLine().getErr(), e);
      return FAILED;
    }
  }

  /**
   * Reads the archived log that continues the backup, because a restore to a later time needs it.
   */
  private String checkLog(BackupStore store) throws IOException {
    Optional<Manifest> manifest = Manifest.read(store, Manifest.file(backup));
    if (manifest.isEmpty()) {
      return "";
    }
    var chain = new ArchiveChain(store, manifest.get());
    var _ = chain.follow(file -> file.read(store, (_, _) -> true));
    chain.requireNoDamage();
    long entries = chain.reached().index() - manifest.get().index();
    return entries == 0
        ? ""
        : "; the archived log continues it with %d intact entries".formatted(entries);
  }

  private static String text(TrialRestore.Found found) {
    String contents =
        "etcd revision %d with %d %s"
            .formatted(
                EtcdRevisions.toEtcd(found.revision()),
                found.keys(),
                found.keys() == 1 ? "key" : "keys");
    return found.compared()
        ? contents + ", matching what was recorded when the backup was taken"
        : contents
            + "; the checksums are correct, and the backup has no other recorded data to compare";
  }

  private int notGood(int exitCode, String text) {
    try {
      report.done(spec.commandLine().getErr(), new Result(backup, false, text), text);
    } catch (IOException e) {
      report.failed(spec.commandLine().getErr(), e);
    }
    return exitCode;
  }
}
