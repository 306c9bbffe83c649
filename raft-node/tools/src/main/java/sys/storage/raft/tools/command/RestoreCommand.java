package sys.storage.raft.tools.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.disk.DiskTrouble;
import sys.storage.raft.engine.etcdfile.EtcdFile;
import sys.storage.raft.engine.storage.SnapshotRestoration;
import sys.storage.raft.engine.storage.directory.DataDirectory;
import sys.storage.raft.engine.storage.directory.FormerPeersFile;
import sys.storage.raft.engine.storage.directory.MemberNameValidator;
import sys.storage.raft.engine.storage.snapshot.EtcdctlSnapshotFormat;
import sys.storage.raft.engine.storage.snapshot.ProgressListener;

/** Creates a data directory from a snapshot file written by {@code etcdctl snapshot save}. */
@Command(
    name = "restore",
    mixinStandardHelpOptions = true,
    description = {
      "Creates a data directory from a snapshot file written by etcdctl snapshot save. The"
          + " snapshot can come from a RaftCluster or from etcd 3.4 or later.",
      "A member started on this directory is the only voter of a new cluster, with all keys,"
          + " leases and users of the old cluster.",
      "The new cluster reuses no revision of the old one. Clients that watch from an old revision"
          + " are told to read the keys again."
    },
    sortOptions = false)
public final class RestoreCommand implements Callable<Integer> {

  private static final int CANNOT_RESTORE = 1;

  @Spec private CommandSpec spec;
  @Mixin private KeyFileOption key;
  @Mixin private HashCheckOption hash = new HashCheckOption();

  @Parameters(paramLabel = "FILE", description = "Snapshot file written by etcdctl snapshot save.")
  private Path file;

  @Option(
      names = "--data-dir",
      paramLabel = "DIR",
      required = true,
      description = "The new data directory. It must be empty or not exist yet.")
  private Path dataDir;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      required = true,
      description = "Name of the member that will be started on this directory.")
  private String name;

  /** Sets placeholder values, which picocli replaces. */
  private RestoreCommand() {
    spec = CommandSpec.create();
    key = new KeyFileOption();
    file = Path.of("");
    dataDir = file;
    name = "";
  }

  @Override
  public Integer call() {
    PrintWriter errors = spec.commandLine().getErr();
    try {
      MemberNameValidator.check(name);
      requireFile();
      requireBlank();
      var progress = new ProgressPrinter(errors, System::nanoTime);
      String held;
      try (SourceFile source = key.open(file, this::plainCopy, progress)) {
        held = source.isOfEtcd() ? moveFromEtcd(source, progress) : restoreOwn(source, progress);
      }
      spec.commandLine()
          .getOut()
          .printf(
              """
              %1$s now contains %2$s.
              Restore on this host only: each restore creates a separate cluster.
              1. Start this member: raft-node --name=%3$s --data-dir=%1$s
              2. Start the other members with empty data directories.
              3. Add them: raft-node voters %3$s OTHER...
              """,
              dataDir, held, name);
      return 0;
    } catch (IOException e) {
      return refuse(DiskTrouble.of(e));
    } catch (IllegalArgumentException e) {
      return refuse(String.valueOf(e.getMessage()));
    }
  }

  private void requireFile() throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(
          file
              + " is a directory, not a snapshot file: for an etcd data directory, start etcd and run etcdctl snapshot save, or else name the"
              + " file member/snap/db in it. A member's own directory needs no restore: start the"
              + " member on it under its old name, and see --peer-host and raft-node recover");
    }
  }

  /**
   * Fails if the directory already belongs to a cluster, before time is spent on reading a large
   * file. Does not create a missing directory.
   */
  private void requireBlank() throws IOException {
    if (Files.exists(dataDir)) {
      try (DataDirectory directory = DataDirectory.open(dataDir, name)) {
        var _ = new SnapshotRestoration(directory);
      }
    }
  }

  /**
   * In the data directory, the plain copy can become the snapshot, and a member deletes it if this
   * command is killed.
   */
  private Path plainCopy() throws IOException {
    try (DataDirectory directory = DataDirectory.open(dataDir, name)) {
      Path copy = SnapshotRestoration.arriving(directory);
      directory.disk().delete(copy);
      directory.disk().create(copy).close();
      return copy;
    }
  }

  private String restoreOwn(SourceFile source, ProgressListener progress) throws IOException {
    // The decryption has verified every byte, and the snapshot has its own checksum too.
    long bytes =
        source.isDecrypted()
            ? EtcdctlSnapshotFormat.snapshotBytes(source.file())
            : EtcdctlSnapshotFormat.check(file, progress);
    source.warnIfUnconfirmed(spec.commandLine().getErr());
    try (DataDirectory directory = DataDirectory.open(dataDir, name)) {
      var restoration = new SnapshotRestoration(directory);
      SnapshotMetadata restored =
          source.isDecrypted()
              ? restoration.restoreArrived(bytes, file)
              : restoration.restore(file, bytes, progress);
      new FormerPeersFile(directory)
          .write(restored.configuration().voters().stream().map(MemberId::name).toList());
      return "the state at log index " + restored.index();
    }
  }

  private String moveFromEtcd(SourceFile source, ProgressListener progress) throws IOException {
    hash.check(source);
    try (EtcdFile etcd = EtcdFile.open(source.file(), progress);
        DataDirectory directory = DataDirectory.open(dataDir, name)) {
      new SnapshotRestoration(directory).restore(etcd.state());
      new FormerPeersFile(directory).write(etcd.memberNames());
      if (etcd.foundCorrupt()) {
        spec.commandLine()
            .getErr()
            .println(
                "warning: the etcd cluster had the alarm CORRUPT, so its members had different"
                    + " data: compare this snapshot with one from another member");
      }
      return "the state of etcd at revision %d: %d keys, %d leases, %d users"
          .formatted(etcd.revision(), etcd.keys(), etcd.leases(), etcd.users());
    }
  }

  private int refuse(String reason) {
    spec.commandLine().getErr().println("cannot restore: " + reason);
    return CANNOT_RESTORE;
  }
}
