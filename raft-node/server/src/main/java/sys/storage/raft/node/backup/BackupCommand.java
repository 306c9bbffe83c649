package sys.storage.raft.node.backup;

import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import sys.storage.raft.node.backup.store.BackupStore;
import sys.storage.raft.node.snapshot.TransferThrottle;

/** Takes one backup. */
@Command(
    name = "backup",
    mixinStandardHelpOptions = true,
    description = {
      "Takes a backup of a running cluster and stores it in a directory or a bucket.",
      "The backup is read from a follower, to limit the effect on clients. The file is the same as etcdctl snapshot save would"
          + " write. raft-node restore also accepts it."
    },
    sortOptions = false)
final class BackupCommand implements Callable<Integer> {

  private static final Logger log = LoggerFactory.getLogger(BackupCommand.class);
  private static final int FAILED = 1;

  @Spec private CommandSpec spec;
  @Mixin private BackupStoreOptions destination;
  @Mixin private AdminApiOptions access;
  @Mixin private ResultReporter report;

  @Option(
      names = "--member",
      paramLabel = "URL",
      required = true,
      description = "Admin API URL of a member, such as http://host:9090. Repeat for each member.")
  private List<URI> members;

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      required = true,
      description = "Name of the cluster, used as the prefix of its folder name.")
  private String cluster;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      required = true,
      description = "Name of the backup. It must not exist yet.")
  private String name;

  @Option(
      names = "--order",
      paramLabel = "ID",
      description =
          "Idempotency key. Repeating the command with the same ID does not take a second backup.")
  private String order;

  @Option(
      names = "--scheduled",
      description =
          "Marks the backup as scheduled. It may be deleted once neither --keep-last nor --keep-days retains it.")
  private boolean scheduled;

  @Option(
      names = "--keep-last",
      paramLabel = "NUMBER",
      defaultValue = "0",
      description = "Number of scheduled backups of this cluster to keep.")
  private int keepLast;

  @Option(
      names = "--keep-days",
      paramLabel = "NUMBER",
      defaultValue = "0",
      description = "Number of days to keep scheduled backups. The newest one is always kept.")
  private int keepDays;

  @Option(
      names = "--rate",
      paramLabel = "MIB",
      defaultValue = "16",
      description =
          "Maximum rate in MiB per second at which the member writes its snapshot, and at which the snapshot is read. 0 means no limit. Default: ${DEFAULT-VALUE}")
  private int rate;

  /** Called by picocli, which then sets the fields. */
  private BackupCommand() {
    spec = CommandSpec.create();
    destination = new BackupStoreOptions();
    access = new AdminApiOptions();
    report = new ResultReporter();
    members = List.of();
    cluster = "";
    name = "";
    order = UUID.randomUUID().toString();
  }

  /**
   * The result that is reported to the caller of the command.
   *
   * @param deleted the names of expired backups that were deleted
   */
  record Result(
      String name,
      String member,
      long revision,
      long sizeBytes,
      String sha256,
      String takenAt,
      List<String> deleted) {}

  @Override
  public Integer call() throws InterruptedException {
    try (MemberAdminClient calls = access.open();
        BackupStore store = destination.open()) {
      Manifest made =
          new BackupTaker(calls, store, Clock.systemUTC())
              .make(
                  new BackupTaker.Order(cluster, name, order, scheduled),
                  members,
                  new TransferThrottle(rate));
      List<String> deleted = deleted(store, made);
      report.done(
          spec.commandLine().getOut(),
          new Result(
              made.name(),
              made.member(),
              made.revision(),
              made.sizeBytes(),
              made.sha256(),
              made.takenAt(),
              deleted),
          "%s holds %s: revision %d, %d bytes, taken from %s"
              .formatted(
                  store.describe(), made.name(), made.revision(), made.sizeBytes(), made.member()));
      return 0;
    } catch (IOException e) {
      report.failed(spec.commandLine().getErr(), e);
      return FAILED;
    }
  }

  /** Deletes expired backups. A failure is only logged, because the new backup is still good. */
  private List<String> deleted(BackupStore store, Manifest made) {
    try {
      return scheduled ? new Retention(keepLast, keepDays).apply(store, made) : List.of();
    } catch (IOException e) {
      log.warn("cannot delete older backups: {}", e.getMessage());
      return List.of();
    }
  }
}
