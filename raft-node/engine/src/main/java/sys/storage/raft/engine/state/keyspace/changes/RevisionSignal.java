package sys.storage.raft.engine.state.keyspace.changes;

import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Notifies waiting threads when the revision advances. */
public final class RevisionSignal {

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition risen = lock.newCondition();

  private long revision;

  /** Publishes the newest revision. Called on the apply thread. */
  public void reached(long newest) {
    lock.lock();
    try {
      if (newest == revision) {
        return;
      }
      revision = newest;
      risen.signalAll();
    } finally {
      lock.unlock();
    }
  }

  public boolean await(long wanted, Duration timeout) throws InterruptedException {
    long left = timeout.toNanos();
    lock.lockInterruptibly();
    try {
      while (revision < wanted && left > 0) {
        left = risen.awaitNanos(left);
      }
      return revision >= wanted;
    } finally {
      lock.unlock();
    }
  }
}
