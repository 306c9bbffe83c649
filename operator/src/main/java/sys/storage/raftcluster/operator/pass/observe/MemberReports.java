package sys.storage.raftcluster.operator.pass.observe;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.api.RaftCluster;

/**
 * What the members of each cluster last said about themselves. The main controller asks them every
 * few seconds, and the controllers for backups and users read the answers here. Thread-safe.
 */
public final class MemberReports {

  private final Map<String, Answers> known = new ConcurrentHashMap<>();

  /**
   * The answers of one round.
   *
   * @param askedAt when the round began
   * @param seen also says how to reach the members
   */
  public record Answers(Instant askedAt, List<NodeStatus> members, Optional<Observation> seen) {}

  /** Records a round. */
  public void saw(RaftCluster cluster, Answers answers) {
    known.put(cluster.getMetadata().getUid(), answers);
  }

  /** Forgets a cluster that is gone. */
  public void forget(String cluster) {
    known.remove(cluster);
  }

  /** Returns the latest round; empty if this process has not asked the members yet. */
  public Optional<Answers> latest(RaftCluster cluster) {
    return Optional.ofNullable(known.get(cluster.getMetadata().getUid()));
  }
}
