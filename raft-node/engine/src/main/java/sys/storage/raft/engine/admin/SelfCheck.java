package sys.storage.raft.engine.admin;

import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.engine.member.RaftNode;

/**
 * Makes a member stop serving keys while it knows that its answers may be wrong: its state has
 * diverged, or its snapshot was restored on several hosts. A damaged snapshot is no such cause,
 * because the state in memory is right.
 */
public final class SelfCheck {

  private static final Logger log = LoggerFactory.getLogger(SelfCheck.class);

  private final RaftNode node;
  private final ClusterAlarms alarms;
  private final SplitRestoreDetector split;
  private final ComparisonRounds rounds = new ComparisonRounds();

  /** Stays true until a comparison refutes it, because silent peers prove nothing. */
  private volatile boolean diverged;

  public SelfCheck(RaftNode node, ClusterAlarms alarms, SplitRestoreDetector split) {
    this.node = node;
    this.alarms = alarms;
    this.split = split;
  }

  /** Returns whether {@link #compare} should run in this round. Never blocks. */
  public boolean isComparisonDue() {
    return node.view()
        .filter(it -> rounds.isDue(it.status().appliedIndex()) || diverged)
        .isPresent();
  }

  /** Blocks while it asks the other members. */
  public void compare() {
    node.member()
        .flatMap(member -> alarms.hasDiverged(member).join())
        .ifPresent(found -> {
          if (found && !diverged) {
            log.error("{}", divergence());
          }
          diverged = found;
        });
    publish();
  }

  /** Blocks while it asks the former peers. */
  public void askFormerPeers() throws InterruptedException {
    split.check();
    publish();
  }

  private synchronized void publish() {
    node.setDistrust(diverged ? Optional.of(divergence()) : split.problem());
  }

  private String divergence() {
    return "the data of %s differs from that of the other members, so it serves no keys: save its files for a bug report, and replace it"
        .formatted(node.self().name());
  }
}
