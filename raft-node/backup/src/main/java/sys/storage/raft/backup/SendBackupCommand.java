package sys.storage.raft.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.engine.storage.snapshot.EtcdctlSnapshotFormat;
import sys.storage.raft.engine.storage.snapshot.TransferThrottle;

/** Restores a backup to a running member that belongs to no cluster yet. */
@Command(
    name = "send-backup",
    mixinStandardHelpOptions = true,
    description = {
      "Sends a backup to a running blank member. The member restarts as the only voter of a"
          + " new cluster with all keys of the backup.",
      "The operator runs this command for spec.restoreFrom. For a manual restore, raft-node restore is simpler."
    },
    sortOptions = false)
final class SendBackupCommand implements Callable<Integer> {

  private static final int FAILED = 1;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private BackupStoreOptions destination = new BackupStoreOptions();
  @Mixin private AdminApiOptions access = new AdminApiOptions();
  @Mixin private ResultReporter report = new ResultReporter();
  @Mixin private PointInTimeOptions moment = new PointInTimeOptions();

  @Option(
      names = "--backup",
      paramLabel = "NAME",
      required = true,
      description =
          "A backup with its folder, such as demo-1b2c3d4e/monday. Only a folder, or the name of a cluster, means its latest state, unless --time or --etcd-revision is given.")
  private String backup = "";

  @Option(
      names = "--member",
      paramLabel = "URL",
      required = true,
      description = "Admin API URL of the member, such as http://host:9090.")
  private URI member = URI.create("");

  @Option(
      names = "--member-name",
      paramLabel = "NAME",
      required = true,
      description = "Name of the member.")
  private String name = "";

  @Option(
      names = "--incarnation",
      paramLabel = "UUID",
      required = true,
      description =
          "Incarnation of the member, as shown by /admin/status. A member with another incarnation is not changed.")
  private UUID incarnation = new UUID(0, 0);

  @Option(
      names = "--cluster-id",
      paramLabel = "UUID",
      required = true,
      description = "ID of the new cluster. It must never have been used before.")
  private UUID clusterId = incarnation;

  @Option(
      names = "--operator-epoch",
      paramLabel = "NUMBER",
      defaultValue = "0",
      description = "Epoch of the operator that requests the restore.")
  private long operatorEpoch;

  @Option(
      names = "--work-dir",
      paramLabel = "DIR",
      defaultValue = "${sys:java.io.tmpdir}",
      description =
          "Working directory for the archived log. It needs free space for twice the size of the state. Default:"
              + " ${DEFAULT-VALUE}")
  private Path directory = Path.of("");

  private ObjectNode result(Optional<RestoreReport> reached, Optional<String> warning) {
    ObjectNode result = Json.MAPPER.createObjectNode().put("clusterId", clusterId.toString());
    if (reached.isPresent()) {
      return result.setAll(Json.MAPPER.<ObjectNode>valueToTree(reached.get()));
    }
    warning.ifPresent(text -> result.put("warning", text));
    return result;
  }

  /** Returns the warning for a restore that has no report. */
  private Optional<String> warning(BackupStore store, RestoreTarget target)
      throws IOException, InterruptedException {
    if (target.moment().isGiven()) {
      return Optional.of(
          "an earlier attempt restored the member, and its report is lost: check the newest writes");
    }
    return StoredBackup.find(store, backup).isUnconfirmed()
        ? Optional.of(EtcdctlSnapshotFormat.unconfirmedWarning(backup))
        : Optional.empty();
  }

  @Override
  public Integer call() throws InterruptedException {
    try (MemberAdminClient calls = access.open();
        BackupStore store = destination.open()) {
      RestoreTarget target = RestoreTarget.of(store, backup, moment, Optional.of(clusterId));
      Optional<RestoreReport> reached =
          new BackupSender(calls, store, target.moment(), directory)
              .bring(
                  target.name(),
                  member,
                  new AdminRequest.Restore(clusterId, operatorEpoch, new Member(name, incarnation)),
                  new TransferThrottle(TransferThrottle.UNLIMITED));
      Optional<String> warning = reached.isPresent() ? Optional.empty() : warning(store, target);
      report.done(
          spec.commandLine().getOut(),
          result(reached, warning),
          "%s has the state of %s%s"
              .formatted(
                  name,
                  backup,
                  reached
                      .map(it -> ": " + it.text())
                      .or(() -> warning.map(it -> ". Warning: " + it))
                      .orElse("")));
      return 0;
    } catch (IOException e) {
      report.failed(spec.commandLine().getErr(), e);
      return FAILED;
    }
  }
}
