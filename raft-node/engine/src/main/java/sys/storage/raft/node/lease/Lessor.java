package sys.storage.raft.node.lease;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Reply;
import sys.storage.raft.core.Role;
import sys.storage.raft.node.member.RaftMember;

/**
 * Renews leases and revokes expired leases, while this member is the leader. Thread-safe. No method
 * blocks.
 */
public final class Lessor {

  /**
   * The longest allowed interval between calls of {@link #look}. It is therefore also the longest
   * delay before an expiry is detected.
   */
  public static final long LOOK_NANOS = 250_000_000;

  private final Leases leases;
  private final LongSupplier clock;
  private final LeaseExpiryTracker deadlines = new LeaseExpiryTracker(LOOK_NANOS);

  /**
   * The pending revocations by lease id, each with a future that completes when it ends. Prevents a
   * second revocation of the same lease, which would only fill the log.
   */
  private final Map<Long, CompletableFuture<Boolean>> ending = new ConcurrentHashMap<>();

  /** The leases in the replicated state. */
  public interface Leases {

    /** Returns a copy of the granted TTLs in seconds, by lease id. */
    SortedMap<Long, Long> granted();

    /** Returns the granted TTL of a lease in seconds, or empty if the lease does not exist. */
    OptionalLong secondsOf(long id);

    /** Proposes the revocation of a lease. The future completes when it is executed, or fails. */
    CompletableFuture<?> revoke(RaftMember leader, long id);
  }

  /**
   * Creates a lessor.
   *
   * @param clock a monotonic clock, in nanoseconds
   */
  public Lessor(Leases leases, LongSupplier clock) {
    this.leases = leases;
    this.clock = clock;
  }

  /** Revokes the expired leases, if the member is the leader. */
  public void look(RaftMember member) {
    CoreStatus status = member.status();
    if (status.role() == Role.LEADER) {
      // Track no deadlines while writes are refused, as in a standby cluster. Each lease then
      // starts with its full TTL when the standby is promoted.
      SortedMap<Long, Long> granted =
          member.admission().writeRefusal().isEmpty() ? leases.granted() : new TreeMap<>();
      for (long id : deadlines.look(granted, status.term(), clock.getAsLong())) {
        revoke(member, id);
      }
    }
  }

  private void revoke(RaftMember member, long id) {
    var outcome = new CompletableFuture<Boolean>();
    if (ending.putIfAbsent(id, outcome) != null) {
      return;
    }
    CompletableFuture<?> revocation =
        deadlines.isOver(id) ? leases.revoke(member, id) : CompletableFuture.completedFuture(true);
    var unused =
        revocation.whenComplete(
            (_, failure) -> {
              // After a failure, the next check finds the lease still expired and tries again.
              ending.remove(id);
              outcome.complete(failure == null);
            });
  }

  /**
   * Grants a lease. First waits for any pending revocation of an older lease with the same id, so
   * that the revocation cannot remove the new lease.
   *
   * @param command proposes the grant; its future fails if no lease was granted
   */
  public <A> CompletableFuture<A> grant(long id, Supplier<CompletableFuture<A>> command) {
    deadlines.grants(id);
    return ending
        .getOrDefault(id, CompletableFuture.completedFuture(true))
        .thenCompose(_ -> command.get())
        .whenComplete(
            (_, failure) ->
                deadlines.granted(
                    id,
                    failure == null ? leases.secondsOf(id) : OptionalLong.empty(),
                    clock.getAsLong()));
  }

  /** Sorts leases by the time at which they will expire unless they are renewed. */
  public List<Long> inOrderOfTheirEnds(Collection<Long> ids) {
    return deadlines.sorted(ids);
  }

  /**
   * Resets a lease to its full TTL.
   *
   * @param starter see {@link RaftMember#read(boolean, Executor)}
   */
  public CompletableFuture<RenewalResult> renew(RaftMember member, long id, Executor starter) {
    // Confirm leadership first, because the new leader would never learn of a renewal that a
    // deposed leader accepted.
    return member.read(false, starter).thenApply(reply -> renewed(member, reply, id));
  }

  private RenewalResult renewed(RaftMember member, Reply reply, long id) {
    if (!(reply instanceof Reply.ReadReady)) {
      return new RenewalResult.NotLeading();
    }
    OptionalLong seconds = leases.secondsOf(id);
    return seconds.isPresent()
            && deadlines.renew(id, seconds.getAsLong(), member.status().term(), clock.getAsLong())
        ? new RenewalResult.Renewed(seconds.getAsLong())
        : new RenewalResult.Over();
  }

  /** Returns a lease's remaining whole seconds, or empty if it has no deadline here yet. */
  public OptionalLong secondsLeft(long id) {
    return deadlines.secondsLeft(id, clock.getAsLong());
  }
}
