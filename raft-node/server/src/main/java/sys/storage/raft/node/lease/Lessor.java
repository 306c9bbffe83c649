package sys.storage.raft.node.lease;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Reply;
import sys.storage.raft.core.Role;
import sys.storage.raft.node.member.RaftMember;

/**
 * Renews leases, and takes away those that ran out, while this member leads. Any thread; nothing
 * here blocks.
 */
public final class Lessor {

  /** How long the driver of {@link #look} may rest: a lease ends so much too late at most. */
  public static final long LOOK_NANOS = 250_000_000;

  private final Leases leases;
  private final LongSupplier clock;
  private final Deadlines deadlines = new Deadlines(LOOK_NANOS);

  /**
   * Leases whose revocation is proposed and not answered, and what waits for that: a second
   * revocation would only fill the log.
   */
  private final Map<Long, CompletableFuture<Boolean>> ending = new ConcurrentHashMap<>();

  /** The leases that all members know. */
  public interface Leases {

    /** Seconds for which each was granted, by id; a copy. */
    SortedMap<Long, Long> granted();

    /** Empty when there is no such lease. */
    OptionalLong secondsOf(long id);

    /** Replicates the end of a lease; completes when that is executed, or fails. */
    CompletableFuture<?> revoke(RaftMember leader, long id);
  }

  /**
   * @param clock monotonic, in nanoseconds
   */
  public Lessor(Leases leases, LongSupplier clock) {
    this.leases = leases;
    this.clock = clock;
  }

  /** Revokes the leases that ran out, if the member leads. */
  public void look(RaftMember member) {
    CoreStatus status = member.status();
    if (status.role() == Role.LEADER) {
      // A standby keeps no deadlines, so each lease gets its full time after a promotion.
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
              // After a failure, the next look finds the lease still over and tries again.
              ending.remove(id);
              outcome.complete(failure == null);
            });
  }

  /**
   * Grants a lease. One that had the same id may be on its way out: that must not end the new one.
   *
   * @param command proposes it; fails when there is no new lease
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

  /** Leases in the order in which they run out unless they are renewed. */
  public List<Long> inOrderOfTheirEnds(Collection<Long> ids) {
    return deadlines.sorted(ids);
  }

  /** Gives a lease its whole time again. */
  public CompletableFuture<Renewal> renew(RaftMember member, long id) {
    // A leader that was replaced would promise what its successor does not know.
    return member.read(false).thenApply(reply -> renewed(member, reply, id));
  }

  private Renewal renewed(RaftMember member, Reply reply, long id) {
    if (!(reply instanceof Reply.ReadReady)) {
      return new Renewal.NotLeading();
    }
    OptionalLong seconds = leases.secondsOf(id);
    return seconds.isPresent()
            && deadlines.renew(id, seconds.getAsLong(), member.status().term(), clock.getAsLong())
        ? new Renewal.Renewed(seconds.getAsLong())
        : new Renewal.Over();
  }

  /** Whole seconds that a lease has left; empty when this member has not looked at it yet. */
  public OptionalLong secondsLeft(long id) {
    return deadlines.secondsLeft(id, clock.getAsLong());
  }
}
