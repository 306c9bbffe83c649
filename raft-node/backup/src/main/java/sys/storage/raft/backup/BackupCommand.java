package sys.storage.raft.backup;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.storage.snapshot.TransferThrottle;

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

  private static final int FAILED = 1;

  /** The problems and the deleted names must fit into the termination message of a container. */
  private static final int PROBLEMS_LENGTH = 400;

  private static final int NAMES_LENGTH = 2_800;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private BackupStoreOptions destination = new BackupStoreOptions();
  @Mixin private AdminApiOptions access = new AdminApiOptions();
  @Mixin private ResultReporter report = new ResultReporter();
  @Mixin private RetentionOptions keep = new RetentionOptions();

  @Option(
      names = "--member",
      paramLabel = "URL",
      required = true,
      description = "Admin API URL of a member, such as http://host:9090. Repeat for each member.")
  private List<URI> members = List.of();

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      required = true,
      description = "Name of the cluster, used as the prefix of its folder name.")
  private String cluster = "";

  @Option(
      names = "--name",
      paramLabel = "NAME",
      required = true,
      description = "Name of the backup. It must not exist yet.")
  private String name = "";

  @Option(
      names = "--order",
      paramLabel = "ID",
      description =
          "Idempotency key. Repeating the command with the same ID does not take a second backup.")
  private String order = UUID.randomUUID().toString();

  @Option(
      names = "--scheduled",
      description =
          "Marks the backup as scheduled. It may be deleted once neither --keep-last nor --keep-days retains it.")
  private boolean scheduled;

  @Option(
      names = "--keep",
      paramLabel = "NAME",
      defaultValue = "${env:RAFT_BACKUP_KEEP:-}",
      description =
          "A backup, with its folder, that is kept even if it has expired. Environment variable: RAFT_BACKUP_KEEP.")
  private String spared = "";

  @Option(
      names = "--check",
      paramLabel = "NAMES",
      defaultValue = "${env:RAFT_BACKUP_CHECK:-}",
      description =
          "Backups, separated by commas, that the result lists as deleted if they no longer exist. Environment variable: RAFT_BACKUP_CHECK.")
  private String checked = "";

  @Option(
      names = "--allow-unconfirmed",
      arity = "0",
      defaultValue = "${env:RAFT_BACKUP_ALLOW_UNCONFIRMED:-false}",
      fallbackValue = "true",
      description =
          "If no majority is available, saves the state of the member that is furthest ahead. Such a backup may lack acknowledged writes. Environment variable: RAFT_BACKUP_ALLOW_UNCONFIRMED.")
  private boolean allowUnconfirmed;

  @Option(
      names = "--rate",
      paramLabel = "MIB",
      defaultValue = "32",
      description =
          "Maximum rate in MiB per second at which the member writes its snapshot, and at which the snapshot is read. 0 means no limit. Default: ${DEFAULT-VALUE}")
  private int rate;

  /**
   * The result that is reported to the caller of the command.
   *
   * @param deleted the names of expired backups that were deleted
   * @param problems what could not be read or deleted among the older backups
   */
  record Result(
      String name,
      String member,
      long revision,
      long sizeBytes,
      String sha256,
      String takenAt,
      boolean confirmed,
      List<String> deleted,
      List<String> problems) {}

  @Override
  public Integer call() throws InterruptedException {
    Retention retention = keep.retention(Retention.Series.SCHEDULED);
    if (!scheduled && !retention.isForEver()) {
      spec.commandLine()
          .getErr()
          .println(
              "Warning: --keep-last and --keep-days apply only to scheduled backups, so nothing is deleted: add --scheduled");
    }
    try (MemberAdminClient calls = access.open();
        BackupStore store = destination.open()) {
      var cleanup =
          new BackupCleanup(store, retention, keep.owner(), Set.of(spared), Clock.systemUTC());
      // Clean up before the backup too, because a full volume would otherwise stay full.
      BackupTaker.Preparation cleanUp = scheduled ? cleanup::run : _ -> {};
      var quorum = new BackupTaker.Quorum(BackupTaker.Quorum.USUAL_PATIENCE, allowUnconfirmed);
      Manifest made =
          new BackupTaker(calls, store, Clock.systemUTC())
              .make(
                  new BackupTaker.Order(
                      cluster, name, order, scheduled, keep.owner(), quorum, false),
                  members.stream().map(URI::toString).toList(),
                  new TransferThrottle(rate),
                  cleanUp);
      cleanUp.prepare(BackupFolder.of(made.name()));
      cleanup.check(Splitter.on(',').omitEmptyStrings().splitToList(checked));
      report.done(
          spec.commandLine().getOut(),
          new Result(
              made.name(),
              made.member(),
              made.revision(),
              made.sizeBytes(),
              made.sha256(),
              made.takenAt(),
              made.confirmed(),
              fitting(cleanup.deleted()),
              brief(cleanup.problems())),
          "%s holds %s: etcd revision %d, %d bytes, taken from %s%s"
              .formatted(
                  store.describe(),
                  made.name(),
                  EtcdRevisions.toEtcd(made.revision()),
                  made.sizeBytes(),
                  made.member(),
                  made.confirmed()
                      ? ""
                      : ". No majority has confirmed it, so it may lack acknowledged writes"));
      return 0;
    } catch (IOException e) {
      report.failed(spec.commandLine().getErr(), e);
      return FAILED;
    }
  }

  /** A later run reports the other names, if its caller asks it to check them. */
  private static List<String> fitting(List<String> names) {
    int longest = names.stream().mapToInt(String::length).max().orElse(1);
    return names.stream().limit(NAMES_LENGTH / longest).toList();
  }

  private static List<String> brief(List<String> problems) {
    String others = problems.size() > 1 ? " (and %d more)".formatted(problems.size() - 1) : "";
    return problems.stream()
        .limit(1)
        .map(it -> Ascii.truncate(it, PROBLEMS_LENGTH, "...") + others)
        .toList();
  }
}
