package sys.storage.raft.server.etcd;

import com.google.protobuf.ByteString;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import sys.storage.raft.engine.state.read.ReadableChanges;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.server.etcd.QueueKeys.Entry;

/**
 * Lets clients wait for a lock or an election. A client waits for as long as it stays connected,
 * also while the cluster has no quorum. A client that gets an error leaves the queue, because it
 * would otherwise hold the lock later without knowing it.
 */
final class LockQueue implements AutoCloseable {

  private static final long RETRY_MILLIS = 100;

  private final ReadableChanges state;
  private final QueueKeys keys;
  private final LocalMember self;
  private final Set<CallWaiter> waiters = ConcurrentHashMap.newKeySet();
  private volatile boolean leaving;
  private volatile boolean closed;

  LockQueue(ReadableChanges state, QueueKeys keys, LocalMember self) {
    this.state = state;
    this.keys = keys;
    this.self = self;
  }

  /**
   * An entry that is first in its queue.
   *
   * @param header the header of the read that found the entry first. Its revision includes all
   *     writes of the earlier holders
   */
  record Turn(Entry entry, ResponseHeader header) {}

  /**
   * Enters a queue, and blocks until all older entries are gone.
   *
   * @param lease 0 if the client has no lease
   */
  Turn awaitTurn(ByteString name, long lease, ByteString value, CallWaiter waiter)
      throws InterruptedException {
    Entry entry = enter(name, keys.leaseFor(lease), value, waiter);
    waiters.add(waiter);
    if (leaving) {
      waiter.sendAway();
    }
    try {
      return new Turn(entry, awaitFirst(entry, waiter));
    } catch (RuntimeException failure) {
      leave(entry);
      throw failure;
    } finally {
      waiters.remove(waiter);
    }
  }

  /**
   * Ends the waits, so that their clients ask another member. Each entry is removed before its
   * client gets the error. A later removal would hit the entry that the client's next call uses.
   */
  void sendWaitersAway() {
    leaving = true;
    waiters.forEach(CallWaiter::sendAway);
  }

  private Entry enter(ByteString name, long lease, ByteString value, CallWaiter waiter)
      throws InterruptedException {
    try {
      return keys.add(name, lease, value);
    } catch (RuntimeException failure) {
      if (!EtcdErrors.isUnavailable(failure) || EtcdErrors.isNotExecuted(failure)) {
        throw failure;
      }
      // The entry may still be committed, so the client must not get an error.
      return waiter.persistently(() -> keys.add(name, lease, value));
    }
  }

  private ResponseHeader awaitFirst(Entry entry, CallWaiter waiter) throws InterruptedException {
    while (true) {
      RangeResponse before = waiter.persistently(() -> keys.predecessor(entry));
      if (before.getKvsCount() > 0 && waiter.persistently(() -> keys.exists(entry))) {
        awaitChange(before, entry, waiter);
        continue;
      }
      // This member's state may be stale, and the entry's lease may have expired meanwhile.
      RangeResponse first = waiter.persistently(() -> keys.first(entry.name()));
      waiter.requireClient();
      if (first.getKvsList().stream().noneMatch(entry::is)) {
        throw EtcdErrors.unknown("mutex: session is expired");
      }
      return first.getHeader();
    }
  }

  /** Waits until the predecessor or the entry itself changes, as it does when its lease ends. */
  private void awaitChange(RangeResponse found, Entry entry, CallWaiter waiter)
      throws InterruptedException {
    try (var predecessor =
            new ChangeCursor(
                state,
                QueueKeys.rangeOfEntry(found.getKvs(0).getKey()),
                found.getHeader(),
                waiter);
        var own =
            new ChangeCursor(
                state, QueueKeys.rangeOfEntry(entry.key()), found.getHeader(), waiter)) {
      while (!predecessor.hasNews() && !own.hasNews()) {
        waiter.await();
      }
    }
  }

  /**
   * Removes the entry of a call that has failed. Only a new entry is removed unconditionally, and
   * only at once. In all other cases, the client may hold the lock through another call with the
   * same lease.
   */
  private void leave(Entry entry) {
    Runnable removal =
        entry.isNew() && self.knowsLeader()
            ? () -> keys.remove(entry.key(), entry.created())
            : () -> keys.removeUnlessFirst(entry);
    if (mustRepeat(removal)) {
      BlockingCallRunner.detach(() -> leaveLater(entry));
    }
  }

  private void leaveLater(Entry entry) throws InterruptedException {
    do {
      Thread.sleep(RETRY_MILLIS);
    } while (!closed && mustRepeat(() -> keys.removeUnlessFirst(entry)));
  }

  /** Tries a removal. After a permanent failure, the entry stays until its lease expires. */
  private static boolean mustRepeat(Runnable removal) {
    try {
      removal.run();
      return false;
    } catch (RuntimeException failure) {
      return EtcdErrors.isTransient(failure);
    }
  }

  /** Stops the removals that are still being repeated. */
  @Override
  public void close() {
    closed = true;
  }
}
