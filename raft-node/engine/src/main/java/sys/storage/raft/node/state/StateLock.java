package sys.storage.raft.node.state;

import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;

/**
 * The reentrant read-write lock of the state.
 *
 * <p>A command or a restore can hold the lock for seconds. An event loop or a selector must
 * therefore use only the {@code try} methods. The other methods assert that, even if the lock is
 * free.
 */
final class StateLock {

  private static final long YIELD_NANOS = 200_000;

  private static volatile BooleanSupplier threadMayWait = () -> true;

  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();

  /**
   * Sets the test of whether the current thread may wait. The engine does not know the event loops
   * of the ports. The test is called only if assertions are enabled.
   */
  static void checkWaitsWith(BooleanSupplier mayWait) {
    threadMayWait = mayWait;
  }

  void lockRead() {
    assert lock.getReadHoldCount() > 0 || mayLock() : violation();
    lock.readLock().lock();
  }

  /** Succeeds unless another thread holds the write lock, even if a writer is waiting. */
  boolean tryLockRead() {
    return lock.readLock().tryLock();
  }

  void unlockRead() {
    lock.readLock().unlock();
  }

  void lockWrite() {
    assert mayLock() : violation();
    lock.writeLock().lock();
  }

  boolean tryLockWrite() {
    return lock.writeLock().tryLock();
  }

  void unlockWrite() {
    lock.writeLock().unlock();
  }

  /**
   * Pauses if other threads wait. The lock is not fair, so a loop that takes it would starve them.
   */
  void yieldToWaiters() {
    if (lock.hasQueuedThreads()) {
      LockSupport.parkNanos(YIELD_NANOS);
    }
  }

  private boolean mayLock() {
    return lock.isWriteLockedByCurrentThread() || threadMayWait.getAsBoolean();
  }

  private static String violation() {
    return Thread.currentThread().getName()
        + " must not wait for the state's lock: use readAtOnce, or another thread";
  }
}
