package sys.storage.raft.engine.admin;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.NodeView;
import sys.storage.raft.engine.storage.directory.FormerPeersFile;
import sys.storage.raft.engine.storage.directory.MemberNameValidator;

/**
 * Detects that a snapshot was restored on several hosts, as is the habit with etcd. Each restore
 * creates a cluster, so clients that know all hosts would spread their writes over separate stores.
 * A restored member therefore asks its former peers for their cluster, until it has a peer again.
 *
 * <p>A member that is restored under a name that the snapshot lacks cannot detect the mistake.
 */
public final class SplitRestoreDetector {

  private static final Logger log = LoggerFactory.getLogger(SplitRestoreDetector.class);

  /** An address depends only on the member's name. */
  private static final UUID ANY_INCARNATION = new UUID(0, 0);

  private final NodeView node;
  private final FormerPeersFile formerPeers;
  private final PeerReports reports;
  private volatile Optional<String> problem = Optional.empty();
  private boolean finished;

  public SplitRestoreDetector(NodeView node, FormerPeersFile formerPeers, PeerReports reports) {
    this.node = node;
    this.formerPeers = formerPeers;
    this.reports = reports;
  }

  /** Returns what the last check has found, with the next step. Any thread may call this. */
  public Optional<String> problem() {
    return problem;
  }

  public boolean isDue() {
    return !finished && node.view().isPresent();
  }

  /** Blocks while it asks the former peers. Calls must not overlap. */
  public void check() throws InterruptedException {
    Optional<MemberView> member = node.view();
    if (finished || member.isEmpty()) {
      return;
    }
    try {
      List<String> names = formerPeers.read();
      finished = names.isEmpty();
      var separate = new ArrayList<String>();
      for (String name : names) {
        if (servesAnotherCluster(name, member.get().clusterId())) {
          separate.add(name);
        }
      }
      publish(separate);
      if (!finished && member.get().status().configuration().voters().size() > 1) {
        formerPeers.delete();
      }
    } catch (IOException e) {
      log.warn(
          "cannot check whether the snapshot was restored on other hosts too: {}", e.getMessage());
      finished = true;
      problem = Optional.empty();
    }
  }

  private boolean servesAnotherCluster(String name, UUID own) throws InterruptedException {
    try {
      MemberNameValidator.check(name);
      NodeStatus status =
          reports.read(new MemberId(name, ANY_INCARNATION), "/admin/status", NodeStatus.class);
      return status.member().name().equals(name)
          && status.leader().isPresent()
          && !status.clusterId().equals(Optional.of(own));
    } catch (IOException | IllegalArgumentException e) { // etcd allows names that give no host.
      log.debug("no status from a former peer: {}", e.toString());
      return false;
    }
  }

  private void publish(List<String> separate) {
    Optional<String> found =
        separate.isEmpty()
            ? Optional.empty()
            : Optional.of(
                ("%s was restored from a snapshot, and is not in one cluster with its former peers (%s),"
                        + " so it serves no keys. Keep the data of one cluster, start the other"
                        + " members with empty data directories, and run raft-node voters. If you want separate clusters, delete former-peers.json in the data directory")
                    .formatted(node.self().name(), String.join(", ", separate)));
    if (!found.equals(problem)) {
      found.ifPresent(text -> log.error("{}", text));
    }
    problem = found;
  }
}
