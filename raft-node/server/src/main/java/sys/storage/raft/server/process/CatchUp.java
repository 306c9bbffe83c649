package sys.storage.raft.server.process;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.server.http.StartupGate;

/** Opens the {@link StartupGate} when the member has the state that its cluster has. */
final class CatchUp implements AutoCloseable {

  /**
   * How long a member that has replayed its log waits for a further entry. It then serves like any
   * member that lags or is cut off, because local reads must work without a majority.
   */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** Ends the wait even while entries arrive, because the leader can answer for the member. */
  private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(8);

  private static final long LOOK_MILLIS = 20;

  private final Store store;
  private final StartupGate gate;
  private final long patienceNanos;
  private volatile boolean closed;

  private CatchUp(Store store, long electionTimeoutNanos, BooleanSupplier rehearsing) {
    // With a long election timeout, the leader's first heartbeat comes late too.
    this.patienceNanos = PATIENCE_NANOS + electionTimeoutNanos / 2;
    this.store = store;
    this.gate = new StartupGate(store.node(), rehearsing);
  }

  static CatchUp start(Store store, long electionTimeoutNanos, BooleanSupplier rehearsing) {
    var catchUp = new CatchUp(store, electionTimeoutNanos, rehearsing);
    Thread.ofVirtual().name("catch-up").start(catchUp::run);
    return catchUp;
  }

  StartupGate gate() {
    return gate;
  }

  private void run() {
    try {
      while (!closed) {
        Optional<MemberView> member = store.node().view();
        if (member.isPresent()) {
          follow(member.get());
          return;
        }
        Thread.sleep(LOOK_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void follow(MemberView member) throws InterruptedException {
    // The stored commit index may lag, so the member may have served any entry of its log before.
    long ownLog = member.status().lastIndex();
    long replayedNanos = System.nanoTime();
    long advancedNanos = replayedNanos;
    long applied = 0;
    while (!closed) {
      CoreStatus status = member.status();
      long now = System.nanoTime();
      if (status.appliedIndex() > applied) {
        applied = status.appliedIndex();
        advancedNanos = now;
      }
      boolean removed = status.role() == Role.RETIRED;
      boolean overdue = now - advancedNanos > patienceNanos || now - replayedNanos > LONGEST_NANOS;
      if (!removed && applied < Math.min(ownLog, status.commitIndex())) {
        replayedNanos = now;
      } else if (removed || overdue || (store.route().isOpen() && store.isCurrent())) {
        gate.open();
        return;
      }
      Thread.sleep(LOOK_MILLIS);
    }
  }

  @Override
  public void close() {
    closed = true;
  }
}
