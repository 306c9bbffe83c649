package sys.storage.raft.server.etcd.rpc;

import io.grpc.Attributes;
import io.grpc.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.engine.resources.memory.MemoryPool;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.engine.resources.memory.ResponseBuilder;
import sys.storage.raft.engine.resources.memory.Share;

/**
 * The memory that one call holds. All of it is freed when the call ends, however the call ends.
 * Thread-safe.
 */
public final class CallMemory implements AutoCloseable {

  /** The objects with which a service tracks a call that stays open. */
  private static final int LONG_CALL_BYTES = 768;

  /** The stack of a waiting virtual thread, and the small responses that wait with it. */
  private static final int THREAD_BYTES = 6 << 10;

  private static final Context.Key<CallMemory> CURRENT = Context.key("call-memory");

  private final MemoryAccount account;
  private final List<Payload> payloads = new ArrayList<>(0);
  private final List<Reservation> reservations = new ArrayList<>(0);
  private Optional<Reservation> request = Optional.empty();
  private long requestBytes;
  private boolean longLived;
  private boolean closed;

  private volatile Holder holder;

  /** The charge for the call's HTTP/2 stream, which may outlast the call. */
  private volatile Optional<Reservation> stream = Optional.empty();

  /** Creates the memory of a call that counts for a holder, until {@link #handTo} names another. */
  public CallMemory(MemoryAccount account, Holder holder) {
    this.account = account;
    this.holder = holder;
  }

  /** Creates the memory of a new call on a client's connection. */
  public static CallMemory of(CallRegistry port, Attributes client) {
    return new CallMemory(port.account(), ClientConnection.of(client).holder());
  }

  public Holder holder() {
    return holder;
  }

  void runsOn(Reservation charge) {
    stream = Optional.of(charge);
  }

  /** Names the call's holder. Call this before the call takes anything for long. */
  void handTo(Holder caller) {
    if (!caller.equals(holder)) {
      holder = caller;
      stream.ifPresent(charge -> charge.handTo(caller));
    }
  }

  /** Returns the memory of the call that the current context belongs to. */
  public static CallMemory current() {
    CallMemory memory = CURRENT.get();
    if (memory == null) {
      throw new IllegalStateException("the current context belongs to no call");
    }
    return memory;
  }

  /** Returns a context in which {@link #current} is this object. */
  public Context addTo(Context context) {
    return context.withValue(CURRENT, this);
  }

  public MemoryAccount account() {
    return account;
  }

  /** Returns a builder that stops waiting for memory when the call ends. */
  public ResponseBuilder responses() {
    return new ResponseBuilder(account, this::newReservation);
  }

  /** Creates a reservation that is closed with the call at the latest. */
  public Reservation newReservation(Share share) {
    Reservation reservation =
        share == Share.CONNECTIONS ? account.newReservation(holder) : account.newReservation(share);
    synchronized (this) {
      if (!closed) {
        reservations.removeIf(Reservation::isClosed);
        reservations.add(reservation);
        return reservation;
      }
    }
    reservation.close();
    return reservation;
  }

  /** Waits for the memory that a parsed request takes; see {@link RequestWeight}. */
  public synchronized CompletableFuture<Void> reserveRequest(long bytes) {
    if (request.isEmpty()) {
      request = Optional.of(newReservation(Share.REQUESTS));
    }
    requestBytes += bytes;
    return request.get().whenTaken(bytes);
  }

  /** Frees the memory of the requests so far, and returns its size. */
  long releaseRequest() {
    Optional<Reservation> held;
    long bytes;
    synchronized (this) {
      held = request;
      bytes = requestBytes;
      requestBytes = 0;
    }
    held.ifPresent(Reservation::giveBack);
    return bytes;
  }

  /**
   * Declares that the call may stay open for a long time. Its request then counts as part of the
   * connection, because other requests must not wait for such a call.
   *
   * @throws MemoryExhaustedException if the connections have no room
   */
  public void stayOpen() {
    stayOpen(MemoryAccount.LONG_LIVED_FILL);
  }

  /** Like {@link #stayOpen()}, for a login, which must get through to show who is calling. */
  public void awaitLogin() {
    stayOpen(1);
  }

  private void stayOpen(double fill) {
    long bytes = releaseRequest();
    synchronized (this) {
      bytes += longLived ? 0 : LONG_CALL_BYTES;
      longLived = true;
    }
    if (bytes > 0) {
      Reservation charge = newReservation(Share.CONNECTIONS);
      if (isTooLarge(bytes) || !charge.tryCharge(bytes, fill)) {
        throw charge.refusal();
      }
    }
  }

  /** Large requests that wait for a long time must leave their holder room for connections. */
  private boolean isTooLarge(long bytes) {
    MemoryPool pool = account.pool(Share.CONNECTIONS);
    return bytes > MemoryPool.SMALL_BYTES
        && pool.longLived().ledger().heldBy(holder) + bytes > pool.largestBytes();
  }

  /** Whether {@link #stayOpen} has been called. */
  synchronized boolean isLongLived() {
    return longLived;
  }

  /**
   * Counts a thread that may wait for a long time. Close the result when the wait is over.
   *
   * @throws MemoryExhaustedException if the connections have no room
   */
  public Reservation chargeThread() {
    Reservation thread = newReservation(Share.CONNECTIONS);
    if (!thread.tryCharge(THREAD_BYTES, MemoryAccount.LONG_LIVED_FILL)) {
      thread.close();
      throw thread.refusal();
    }
    return thread;
  }

  /**
   * Starts work that produces a response, once there is memory and room for that response. Work
   * with a small response starts at once.
   *
   * @param bytes the expected size of the response
   */
  public <T> CompletableFuture<T> withRoomFor(long bytes, Supplier<CompletableFuture<T>> work) {
    if (bytes <= MemoryPool.SMALL_BYTES) {
      return work.get();
    }
    Reservation working = newReservation(Share.RESPONSES);
    Reservation room = newReservation(Share.FILES);
    return working
        .whenTaken(bytes)
        .thenCompose(_ -> room.whenTaken(ResponseBuilder.FIRST_ROOM_BYTES))
        // Continue on a new thread, because the thread that frees memory may serve many waiters.
        .thenComposeAsync(
            _ -> {
              room.close();
              return work.get();
            },
            Context.current().fixedContextExecutor(Thread::startVirtualThread))
        .whenComplete((_, _) -> working.close());
  }

  /**
   * Ensures that a payload is closed with the call at the latest.
   *
   * @throws CancellationException if the call has ended
   */
  public Payload own(Payload payload) {
    if (!payload.isOpen()) {
      return payload;
    }
    synchronized (this) {
      if (!closed) {
        payloads.removeIf(earlier -> !earlier.isOpen());
        payloads.add(payload);
        return payload;
      }
    }
    payload.close();
    throw new CancellationException();
  }

  @Override
  public void close() {
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
    }
    // The lists do not change any more. Freeing memory can start other calls, so hold no lock.
    payloads.forEach(Payload::close);
    reservations.forEach(Reservation::close);
  }
}
