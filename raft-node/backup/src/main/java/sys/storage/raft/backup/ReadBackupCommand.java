package sys.storage.raft.backup;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;

/** Prints the value that one key had in the past. */
@Command(
    name = "read-backup",
    mixinStandardHelpOptions = true,
    description = {
      "Prints the value that a key had when a backup was taken. With --time or"
          + " --etcd-revision, prints its value at any other point that the archived log covers.",
      "The command needs as much memory as a member of the cluster. It exits with 3 if the key did not"
          + " exist."
    },
    sortOptions = false)
final class ReadBackupCommand implements Callable<Integer> {

  private static final int FAILED = 1;
  private static final int ABSENT = 3;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private BackupStoreOptions destination = new BackupStoreOptions();
  @Mixin private PointInTimeOptions moment = new PointInTimeOptions();

  @Option(
      names = "--backup",
      paramLabel = "NAME",
      required = true,
      description =
          "A backup with its folder, such as demo-1b2c3d4e/monday. Only a folder, or the name of a cluster, means its latest state, unless --time or --etcd-revision is given.")
  private String backup = "";

  @Option(
      names = "--work-dir",
      paramLabel = "DIR",
      defaultValue = "${sys:java.io.tmpdir}",
      description =
          "Working directory with enough free space for a backup. Default: ${DEFAULT-VALUE}")
  private Path directory = Path.of("");

  @Parameters(paramLabel = "KEY", description = "The key to read.")
  private String key = "";

  @Override
  public Integer call() throws InterruptedException {
    try (BackupStore store = destination.open();
        PointInTimeState past = load(store)) {
      past.report()
          .warning()
          .ifPresent(text -> spec.commandLine().getErr().println("Warning: " + text));
      Optional<KeyValue> found = past.state().get(Key.of(key)).value();
      if (found.isEmpty()) {
        spec.commandLine()
            .getErr()
            .println(
                "there was no key %s at etcd revision %d"
                    .formatted(key, past.report().etcdRevision()));
        return ABSENT;
      }
      print(found.get().value().bytes());
      return 0;
    } catch (IOException e) {
      spec.commandLine().getErr().println(e.getMessage());
      return FAILED;
    }
  }

  private PointInTimeState load(BackupStore store) throws IOException, InterruptedException {
    RestoreTarget target = RestoreTarget.of(store, backup, moment, Optional.empty());
    return PointInTimeState.exactly(store, target.name(), target.moment(), directory);
  }

  /** A writer would replace the bytes that are no UTF-8, as in the objects of Kubernetes. */
  private void print(byte[] value) {
    if (ByteString.copyFrom(value).isValidUtf8()) {
      spec.commandLine().getOut().println(new String(value, StandardCharsets.UTF_8));
    } else {
      System.out.writeBytes(value);
      System.out.println();
    }
  }
}
