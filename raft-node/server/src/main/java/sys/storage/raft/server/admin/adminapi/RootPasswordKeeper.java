package sys.storage.raft.server.admin.adminapi;

import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.RootPassword;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.NodeView;
import sys.storage.raft.engine.standby.LocalClusterAccess;
import sys.storage.raft.engine.standby.MemberClusterAccess;

/**
 * Does for a member's own root password what the operator does for a Secret: while the member leads
 * a primary cluster, authentication is on and root has that password. Calls must not overlap.
 */
public final class RootPasswordKeeper {

  private static final Logger log = LoggerFactory.getLogger(RootPasswordKeeper.class);

  /** The password cannot change while the member runs, so it has one version. */
  private static final String VERSION = "own";

  /**
   * While the members of an open cluster restart with a password, the leader may be the last. The
   * first one would wait for it, unready, and so hold up the restarts.
   */
  private static final int LOOKS_BEFORE_FOLLOWER_ACTS = 3;

  private final RootPassword password;
  private final RootAccount root;
  private final LocalClusterAccess cluster;
  private final NodeView node;
  private int looksWithoutLogins;
  private String reported = "";

  public RootPasswordKeeper(RootPassword password, RootAccount root, MemberClusterAccess cluster) {
    this.password = password;
    this.root = root;
    this.cluster = cluster;
    this.node = cluster.node();
  }

  /** Does not block. A standby gets its users from its primary. */
  public boolean isDue() {
    NodeStatus.Auth auth = root.status();
    Optional<CoreStatus> core =
        node.view().map(MemberView::status).filter(it -> it.leader().isPresent());
    if (core.isEmpty() || !cluster.state().lineage().standing().acceptsWrites()) {
      return false;
    }
    if (core.get().role() == Role.LEADER) {
      return !auth.rootPasswordVersion().equals(Optional.of(VERSION));
    }
    looksWithoutLogins = auth.enabled() ? 0 : looksWithoutLogins + 1;
    return looksWithoutLogins > LOOKS_BEFORE_FOLLOWER_ACTS;
  }

  public void set() throws InterruptedException {
    try {
      if (root.set(password.text(), VERSION)) {
        log.info("clients must log in, and root has the password that this member was given");
      }
    } catch (ProblemException e) {
      // An election or a new cluster's first second causes the other problems.
      if (e.problem().type().equals(Problem.FORBIDDEN) && !reported.equals(e.problem().detail())) {
        reported = e.problem().detail();
        log.warn("cannot set root's password: {}", reported);
      }
    }
  }
}
