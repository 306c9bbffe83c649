package sys.storage.raft.node.backup;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import sys.storage.raft.client.admin.NodeStatus;

/** Chooses the member that the archive reads from. Not thread-safe. */
final class ArchiveSourceSelector {

  private final MemberAdminClient calls;

  /** The members in the order in which they are asked. A member that fails moves to the end. */
  private final List<URI> members;

  private final Set<URI> failed = new HashSet<>();
  private Optional<Source> current = Optional.empty();

  record Source(URI member, UUID clusterId) {}

  ArchiveSourceSelector(MemberAdminClient calls, List<URI> members) {
    this.calls = calls;
    this.members = new ArrayList<>(members);
  }

  /**
   * Returns the same member until {@link #giveUp} is called.
   *
   * @throws IOException when no member answers
   */
  Source get() throws IOException, InterruptedException {
    if (current.isEmpty()) {
      current = Optional.of(choose());
    }
    return current.get();
  }

  /** Makes the next {@link #get} prefer the other members. */
  void giveUp(URI member) {
    current = Optional.empty();
    members.remove(member);
    members.add(member);
    failed.add(member);
  }

  /** Forgets earlier failures, once a member has delivered the whole log. */
  void succeeded() {
    failed.clear();
  }

  /**
   * Chooses a follower if possible, because the leader is busy with clients. The leader is still
   * preferred to a follower that has failed before.
   */
  private Source choose() throws IOException, InterruptedException {
    Optional<Source> leader = Optional.empty();
    var problems = new ArrayList<String>();
    for (URI member : List.copyOf(members)) {
      if (leader.isPresent() && failed.contains(member)) {
        break;
      }
      try {
        NodeStatus status = calls.status(member);
        if (!status.state().equals(NodeStatus.ACTIVE)) {
          problems.add("%s is %s".formatted(member, status.state()));
          continue;
        }
        var source = new Source(member, status.clusterId().orElseThrow());
        if (!status.isLeader()) {
          return source;
        }
        leader = Optional.of(source);
      } catch (IOException e) {
        problems.add(String.valueOf(e.getMessage()));
        giveUp(member);
      }
    }
    return leader.orElseThrow(
        () -> new IOException("no member answers: " + String.join("; ", problems)));
  }
}
