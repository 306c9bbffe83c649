package sys.storage.raft.node.http;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.node.member.NodeView;
import sys.storage.raft.node.problem.ProblemException;
import sys.storage.raft.node.store.Store;

/**
 * Holds clients back while a member that has just started catches up. Its state would otherwise
 * answer with old keys, users, leases and features. The gate opens once. Thread-safe.
 */
public final class StartupGate {

  private final NodeView node;
  private final boolean restarted;
  private final CompletableFuture<Boolean> opened = new CompletableFuture<>();

  /**
   * @param node has recovered its member, if its directory has one
   */
  public StartupGate(NodeView node) {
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

  public void whenOpen(Runnable action) {
    var unused = opened.thenRun(action);
  }

  /**
   * Blocks while the gate holds clients back.
   *
   * @throws ProblemException if that takes longer than a client should wait
   */
  public void pass() {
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
