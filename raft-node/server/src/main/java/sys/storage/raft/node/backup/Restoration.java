package sys.storage.raft.node.backup;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.node.backup.store.BackupStore;
import sys.storage.raft.node.snapshot.Pace;

/**
 * Brings a backup to a blank node, which founds a new cluster with it. Ended anywhere, it can be
 * begun again: the node alone knows how far it is.
 */
final class Restoration {

  /** Longest part that a node takes. */
  private static final int PART_BYTES = 1 << 20;

  private final MemberCalls calls;
  private final BackupStore store;
  private final Moment moment;
  private final Path directory;

  /**
   * @param moment of which the state is to be; none: that of the backup
   * @param directory has room for the state twice, if there is a moment
   */
  Restoration(MemberCalls calls, BackupStore store, Moment moment, Path directory) {
    this.calls = calls;
    this.store = store;
    this.moment = moment;
    this.directory = directory;
  }

  /**
   * @param name of a backup, or of any file that {@code etcdctl snapshot save} has written
   * @param member {@code http://host:port} of the node's admin API
   * @return whether it had happened before
   * @throws IOException when the backup is damaged or cannot be read, or the node does not take it
   */
  boolean bring(String name, URI member, AdminRequest.Restore request, Pace pace)
      throws IOException, InterruptedException {
    NodeStatus status = calls.status(member);
    if (status.clusterId().equals(Optional.of(request.clusterId()))) {
      return true;
    }
    if (moment.isGiven()) {
      sendPast(name, member, pace);
    } else {
      StoredBackup.find(store, name).read((at, part) -> send(member, at, part, pace));
    }
    return calls
        .post(member, "/admin/restore", request, AdminResult.NewCluster.class)
        .alreadyDone();
  }

  private void sendPast(String name, URI member, Pace pace)
      throws IOException, InterruptedException {
    Path file = Files.createTempFile(directory, "past", Manifest.DATA);
    try {
      Files.delete(file); // It is written anew.
      try (PastState past = PastState.at(store, name, moment, directory)) {
        past.save(file);
      }
      try (InputStream in = Files.newInputStream(file)) {
        long at = 0;
        for (byte[] part = in.readNBytes(PART_BYTES);
            part.length > 0;
            part = in.readNBytes(PART_BYTES)) {
          send(member, at, part, pace);
          at += part.length;
        }
      }
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private void send(URI member, long offset, byte[] bytes, Pace pace)
      throws IOException, InterruptedException {
    for (int at = 0; at < bytes.length; at += PART_BYTES) {
      byte[] part = Arrays.copyOfRange(bytes, at, Math.min(bytes.length, at + PART_BYTES));
      calls.post(member, "/admin/restore/" + (offset + at), part);
      pace.passed(part.length);
    }
  }
}
