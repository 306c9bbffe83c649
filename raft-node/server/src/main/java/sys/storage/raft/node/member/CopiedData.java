package sys.storage.raft.node.member;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.UUID;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.RaftCore;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.node.directory.DataDirectory;
import sys.storage.raft.node.storage.NodeStorage;

/**
 * What a copy of a member's data holds. No member runs on it: it would vote and acknowledge under
 * the identity of the original, which does so as well.
 *
 * @param home where the original runs
 * @param status of the member as it was when the copy was made
 */
public record CopiedData(String home, String here, UUID clusterId, CoreStatus status) {

  /** Looks at the data of a formatted directory, as a member does that starts. */
  static CopiedData read(
      DataDirectory directory, String home, MemberOptions options, MemberSurroundings around)
      throws IOException {
    UUID clusterId = directory.clusterId().orElseThrow();
    try (NodeStorage storage =
        NodeStorage.open(directory, options.storage(), around.lanes().background())) {
      CoreStatus status =
          new RaftCore(
                  clusterId,
                  directory.member(),
                  options.core(),
                  storage.restored(),
                  storage.log(),
                  storage.snapshots(),
                  around.electionTimeouts())
              .status();
      return new CopiedData(home, directory.place().orElseThrow(), clusterId, status);
    } catch (UncheckedIOException unreadLog) {
      throw unreadLog.getCause();
    }
  }

  /** What this node is, and what to do. */
  public String text(MemberId self) {
    return "%1$s has a copy of the data of %1$s of Raft cluster %2$s in '%3$s', but runs in '%4$s', so it stays inactive. To turn it into a separate cluster, annotate its RaftCluster with storage.sys/force-new-cluster=%1$s/%2$s"
        .formatted(self.name(), clusterId, home, here);
  }
}
