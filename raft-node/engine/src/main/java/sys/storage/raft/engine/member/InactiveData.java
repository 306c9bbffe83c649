package sys.storage.raft.engine.member;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.UUID;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.RaftCore;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.admin.remedy.Remedy;
import sys.storage.raft.engine.storage.NodeStorage;
import sys.storage.raft.engine.storage.directory.DataDirectory;

/**
 * Describes a data directory on which no member may run.
 *
 * @param status the member's status when it last ran
 */
public record InactiveData(Cause cause, UUID clusterId, CoreStatus status) {
  /** Why no member may run. */
  public sealed interface Cause {}

  /**
   * The directory was copied from another location (namespace). A member on the copy would vote and
   * acknowledge under the same identity as the original.
   *
   * @param home the location where the original member runs
   */
  public record Copied(String home, String here) implements Cause {}

  /** A forced recovery has replaced the cluster. Any write that it accepted would be lost. */
  public record Fenced(UUID successorClusterId) implements Cause {}

  /** Reads a formatted directory in the same way as a starting member. */
  static InactiveData read(
      DataDirectory directory, Cause cause, MemberOptions options, MemberDependencies around)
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
      return new InactiveData(cause, clusterId, status);
    } catch (UncheckedIOException unreadLog) {
      throw unreadLog.getCause();
    }
  }

  /** A message that explains why this node is inactive, and what to do. */
  public String text(MemberId self) {
    return switch (cause) {
      case Copied(String home, String here) ->
          "%1$s has a copy of the data of %1$s of Raft cluster %2$s in '%3$s', but runs in '%4$s', so it stays inactive. The copy can become a separate cluster. %5$s"
              .formatted(
                  self.name(),
                  clusterId,
                  home,
                  here,
                  Remedy.SEPARATE_COPY.text(self.name(), clusterId));
      case Fenced(UUID successor) ->
          "%s is a former member: Raft cluster %s has replaced its cluster %s, so it stays inactive. Send requests to a current member. To rejoin, this member needs an empty disk"
              .formatted(self.name(), successor, clusterId);
    };
  }
}
