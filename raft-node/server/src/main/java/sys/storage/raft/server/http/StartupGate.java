package sys.storage.raft.server.http;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import sys.storage.raft.core.Role;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.member.NodeView;
import sys.storage.raft.engine.store.Store;

/**
 * Holds clients back while a member that has just started catches up. Its state would otherwise
 * answer with old keys, users, leases and features. The gate opens once. Thread-safe.
 */
public final class StartupGate {

  private final NodeView node;
  private final BooleanSupplier rehearsing;
  private final boolean restarted;
  private final CompletableFuture<Boolean> opened = new CompletableFuture<>();

  /**
   * @param node has recovered its member, if its directory has one
   * @param rehearsing whether the member's code is still being warmed up
   */
  public StartupGate(NodeView node, BooleanSupplier rehearsing) {
    this.rehearsing = rehearsing;
    this.node = node;
    this.restarted = node.view().isPresent();
  }

  public void open() {
    opened.complete(true);
  }

  /** A process outside any cluster holds no client back, because it refuses them at once. */
  public boolean holdsBack() {
    return !opened.isDone() && node.view().isPresent();
  }

  /** Returns whether the member catches up after a restart, rather than after joining. */
  public boolean isRecovering() {
    return restarted && holdsBack();
  }

  /**
   * Returns whether clients are better off at other members, because this one would still be slow.
   * A leader's clients have no such choice, since all their writes pass through it.
   */
  public boolean isCold() {
    return rehearsing.getAsBoolean()
        && node.view().filter(it -> it.status().role() == Role.LEADER).isEmpty();
  }

  public void whenOpen(Runnable action) {
    var _ = opened.thenRun(action);
  }

  /**
   * Blocks while the gate holds clients back.
   *
   * @throws ProblemException if that takes longer than a client should wait, or if the member
   *     distrusts its keys
   */
  public void pass() {
    node.distrust()
        .ifPresent(why -> {
          throw ProblemException.noLeader(why);
        });
    if (holdsBack()
        && !opened
            .copy()
            .completeOnTimeout(false, 2 * Store.TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
            .join()) {
      throw ProblemException.noLeader(
          node.self().name() + " is still replaying its log: retry, or ask another member");
    }
  }
}
