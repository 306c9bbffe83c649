package sys.storage.raft.node.member;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.UUID;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.RaftCore;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.node.directory.DataDirectory;
import sys.storage.raft.node.remedy.Remedy;
import sys.storage.raft.node.storage.NodeStorage;

/**
 * Describes a member's data directory that was copied from another location (namespace). No member
 * runs on a copy, because it would vote and acknowledge under the same identity as the original.
 *
 * @param home the location where the original member runs
 * @param status the member's status when the copy was made
 */
public record CopiedDataDirectory(String home, String here, UUID clusterId, CoreStatus status) {

  /** Reads a formatted directory in the same way as a starting member. */
  static CopiedDataDirectory read(
      DataDirectory directory, String home, MemberOptions options, MemberDependencies around)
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
      return new CopiedDataDirectory(home, directory.place().orElseThrow(), clusterId, status);
    } catch (UncheckedIOException unreadLog) {
      throw unreadLog.getCause();
    }
  }

  /** A message that explains why this node is inactive, and what to do. */
  public String text(MemberId self) {
    return "%1$s has a copy of the data of %1$s of Raft cluster %2$s in '%3$s', but runs in '%4$s', so it stays inactive. The copy can become a separate cluster. %5$s"
        .formatted(
            self.name(), clusterId, home, here, Remedy.SEPARATE_COPY.text(self.name(), clusterId));
  }
}
