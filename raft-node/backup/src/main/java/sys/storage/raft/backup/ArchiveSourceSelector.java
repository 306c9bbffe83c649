package sys.storage.raft.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Chooses the member that the archive reads from. Not thread-safe. */
final class ArchiveSourceSelector {

  private final BackupSource calls;

  /** The members in the order in which they are asked. A member that fails moves to the end. */
  private final List<String> members;

  private final Set<String> failed = new HashSet<>();
  private Optional<Source> current = Optional.empty();

  record Source(String member, UUID clusterId) {}

  ArchiveSourceSelector(BackupSource calls, List<String> members) {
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
  void giveUp(String member) {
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
    for (String member : List.copyOf(members)) {
      if (leader.isPresent() && failed.contains(member)) {
        break;
      }
      try {
        BackupSource.Standing standing = calls.standing(member);
        var source = new Source(member, standing.clusterId());
        if (!standing.leads()) {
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
