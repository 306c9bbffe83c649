package sys.storage.raft.engine.state;

import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * The reentrant read-write lock of the state.
 *
 * <p>A command or a restore can hold the lock for seconds. An event loop or a selector must
 * therefore use only the {@code try} methods. The server's tests fail if one calls another method,
 * even if the lock is free.
 */
final class StateLock {

  private static final long YIELD_NANOS = 200_000;

  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();

  void lockRead() {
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
}
