package sys.storage.raft.engine.standby.etcd;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import sys.storage.raft.client.admin.TransferProgress;
import sys.storage.raft.disk.PrivateFiles;
import sys.storage.raft.engine.etcdfile.EtcdConversion;
import sys.storage.raft.engine.standby.LocalClusterAccess;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.engine.standby.StandbyFiles;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.standby.DataTooLarge;

/** Downloads etcd's snapshot into the data directory, because its format needs random access. */
public record DownloadedEtcdSnapshots(LocalClusterAccess cluster, StandbyFiles files)
    implements EtcdSnapshots {
  private static final int BUFFER_BYTES = 64 << 10;

  /** The disk space that a download leaves free for the member's log. */
  private static final long RESERVED_BYTES = 128L << 20;

  @Override
  @SuppressWarnings("ThreadPriorityCheck") // Virtual threads are not preempted.
  public PrimaryClient.Snapshot fetch(
      EtcdClient etcd, long etcdClusterId, Consumer<String> progress)
      throws IOException, InterruptedException {
    Path file = files.etcdDownload();
    try {
      download(etcd, file, progress);
      ReadableState state = cluster.state();
      var target =
          new EtcdConversion.Target(
              etcdClusterId,
              state.featureLevel(),
              state.historyLimits(),
              new CopyMemory(cluster).dataLimit());
      EtcdConversion converted =
          EtcdConversion.open(
              file,
              target,
              (work, done, total) -> {
                progress.accept(
                    "converting etcd's snapshot: "
                        + work
                        + ", "
                        + 100 * done / Math.max(1, total)
                        + "%");
                // The caller is a virtual thread, which would keep others from running for seconds.
                Thread.yield();
              });
      return new PrimaryClient.Snapshot(
          0, 0, converted.memoryBytes(), converted.bodyBytes(), converted.body());
    } finally {
      // The conversion keeps the file open, and its space is freed however the load ends.
      Files.deleteIfExists(file);
    }
  }

  private void download(EtcdClient etcd, Path file, Consumer<String> progress)
      throws IOException, InterruptedException {
    long begunNanos = cluster.nanos();
    try (EtcdClient.Snapshot snapshot = etcd.snapshot();
        OutputStream out =
            Channels.newOutputStream(
                PrivateFiles.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE))) {
      requireSpace(file, snapshot.bytes() + RESERVED_BYTES);
      byte[] buffer = new byte[BUFFER_BYTES];
      long done = 0;
      for (int read; (read = snapshot.body().readNBytes(buffer, 0, buffer.length)) > 0; ) {
        out.write(buffer, 0, read);
        done += read;
        progress.accept(
            "downloading etcd's snapshot: "
                + TransferProgress.after(cluster.nanos() - begunNanos, done, snapshot.bytes())
                    .describe());
      }
    }
  }

  private static void requireSpace(Path file, long bytes) throws IOException {
    long free = Files.getFileStore(file).getUsableSpace();
    if (free < bytes) {
      throw new DataTooLarge(
          "etcd's snapshot needs %d MiB on the leader's disk, but %d MiB are free: enlarge the disks, or compact and defragment etcd"
              .formatted(bytes >> 20, free >> 20));
    }
  }
}
