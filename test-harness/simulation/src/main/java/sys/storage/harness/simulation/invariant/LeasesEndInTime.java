package sys.storage.harness.simulation.invariant;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import sys.storage.harness.simulation.world.node.Command;
import sys.storage.harness.simulation.world.node.LeaseCommand;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.store.lease.Lessor;

/**
 * A client's lease lasts for its full TTL, counted from when the client sent the last acknowledged
 * renewal. The TTL is measured on the fastest clock that a leader may have. Once faults have
 * stopped, the lease also expires soon after its TTL. Changes of leader can make that twice the
 * TTL, plus the time without a leader.
 */
public final class LeasesEndInTime extends Invariant {

  private static final double SECOND = 1e9;

  /** Allows for two expiry checks by the leader, a refused proposal and its retry. */
  private static final long SLACK_NANOS = 4 * Lessor.LOOK_NANOS;

  /** A successor measures the time in steps, and needs a step to record it. */
  private static final long ELECTION_SLACK_NANOS = Lessor.LOOK_NANOS;

  private final LongSupplier now;
  private final double clockDrift;
  private final Map<Long, Lease> leases = new HashMap<>();
  private final NavigableMap<Long, Long> electedNanosByTerm = new TreeMap<>();
  private long executedIndex;
  private long leaderSinceNanos;
  private long lastLedNanos;

  /** The time without a leader that ended with each election, by the time of that election. */
  private final NavigableMap<Long, Long> leaderlessNanos = new TreeMap<>();

  private long calmSinceNanos = Long.MAX_VALUE;

  /** The state of one lease ID. Successive leases may reuse the ID. */
  private static final class Lease {
    private long seconds;
    private boolean alive;

    /** The latest time at which a leader may have restarted the TTL for a grant or renewal. */
    private long renewedNanos;

    private long promisedUntilNanos;

    /** When a revocation by the client was last executed. */
    private long givenBackNanos = -1;

    /** When a leader revoked the lease as expired; {@link Long#MAX_VALUE} until then. */
    private long ranOutNanos = Long.MAX_VALUE;
  }

  /**
   * @param now true time
   * @param clockDrift the fraction by which a member's clock may run fast or slow
   */
  public LeasesEndInTime(LongSupplier now, double clockDrift) {
    this.now = now;
    this.clockDrift = clockDrift;
  }

  private Lease lease(long id) {
    return leases.computeIfAbsent(id, _ -> new Lease());
  }

  /** A leader may have restarted the TTL of a lease. The client may never receive the reply. */
  public void renewed(long id) {
    lease(id).renewedNanos = now.getAsLong();
  }

  /**
   * A client was told that it holds a lease.
   *
   * @param sentNanos when the client sent its request
   * @param decidedNanos the earliest time at which the leader can have decided on the request
   */
  public void acknowledged(
      MemberId member, long id, long seconds, long sentNanos, long decidedNanos) {
    Lease lease = lease(id);
    if (lease.givenBackNanos >= decidedNanos) {
      return; // A revocation by the client itself has overtaken the answer.
    }
    long until = sentNanos + (long) (seconds * SECOND / (1 + clockDrift));
    lease.promisedUntilNanos = Math.max(lease.promisedUntilNanos, until);
    check(member, id, lease, lease.ranOutNanos);
  }

  /** A leader accepts a renewal. A successor that was elected earlier would count without it. */
  public void accepted(MemberId leader, long term, long id, long sentNanos) {
    require(
        electedNanosByTerm.tailMap(term, false).values().stream()
            .allMatch(elected -> elected >= sentNanos),
        leader,
        "renews lease %d in term %d, and was replaced before the client sent the renewal",
        id,
        term);
  }

  /** A leader tells a client that its lease has expired. */
  public void denied(MemberId member, long id) {
    check(member, id, lease(id), now.getAsLong());
  }

  private void check(MemberId member, long id, Lease lease, long endNanos) {
    require(
        endNanos >= lease.promisedUntilNanos,
        member,
        "lease %d ends %d ns before the time is over that its client was promised",
        id,
        lease.promisedUntilNanos - endNanos);
  }

  /** Records that no more faults will be injected. */
  public void calm() {
    calmSinceNanos = now.getAsLong();
  }

  boolean wasCalmAt(long nanos) {
    return calmSinceNanos <= nanos;
  }

  /** The end of the time that the client was last promised. */
  long promisedUntilNanos(long id) {
    return lease(id).promisedUntilNanos;
  }

  /** Whether the lease was granted and no member has applied its revocation. */
  public boolean isAlive(long id) {
    return lease(id).alive;
  }

  /** Whether no lease is left. */
  public boolean allEnded() {
    return leases.values().stream().noneMatch(lease -> lease.alive);
  }

  @Override
  protected void turned(Turn turn) {
    if (turn.elected()) {
      leaderSinceNanos = now.getAsLong();
      electedNanosByTerm.put(turn.after().term(), leaderSinceNanos);
      leaderlessNanos.put(leaderSinceNanos, leaderSinceNanos - lastLedNanos);
    }
    if (turn.after().role() == Role.LEADER
        && turn.after().commitIndex() == turn.after().lastIndex()) {
      lastLedNanos = now.getAsLong();
    }
  }

  @Override
  protected void applied(MemberHistory member, Entry entry, byte[] reply, long stateHash) {
    if (entry.index() <= executedIndex) {
      return;
    }
    executedIndex = entry.index();
    if (entry.kind() == Entry.Kind.COMMAND
        && Command.decode(entry.payload()) instanceof LeaseCommand command
        && LeaseCommand.isDone(reply)) {
      executed(member, command);
    }
  }

  /** Called when the command is applied for the first time by any member. */
  private void executed(MemberHistory member, LeaseCommand command) {
    Lease lease = lease(command.id());
    switch (command) {
      case LeaseCommand.Grant grant -> {
        lease.seconds = grant.seconds();
        lease.alive = true;
        lease.renewedNanos = now.getAsLong();
        lease.ranOutNanos = Long.MAX_VALUE;
      }
      case LeaseCommand.Attach _ -> {}
      case LeaseCommand.Revoke(long id, boolean ranOut) -> {
        lease.alive = false;
        if (ranOut) {
          lease.ranOutNanos = now.getAsLong();
          check(member.id(), id, lease, lease.ranOutNanos);
          checkNotLate(member, id, lease);
          checkNotProlonged(member, id, lease);
        } else {
          lease.givenBackNanos = now.getAsLong();
        }
        lease.promisedUntilNanos = 0;
      }
    }
  }

  private void checkNotLate(MemberHistory member, long id, Lease lease) {
    long from = Math.max(lease.renewedNanos, Math.max(leaderSinceNanos, calmSinceNanos));
    double lasted = now.getAsLong() - (double) from;
    require(
        // The leader's checks are also timed by its own clock, so drift applies to the slack.
        lasted <= (lease.seconds * SECOND + SLACK_NANOS) / (1 - clockDrift),
        member,
        "lease %d of %d s ends %.0f ns after it was renewed last, or a leader began",
        id,
        lease.seconds,
        lasted);
  }

  private void checkNotProlonged(MemberHistory member, long id, Lease lease) {
    long from = Math.max(lease.renewedNanos, calmSinceNanos);
    double lasted =
        now.getAsLong()
            - (double) from
            - leaderlessNanos.tailMap(from).values().stream()
                .mapToLong(it -> it + ELECTION_SLACK_NANOS)
                .sum();
    require(
        lasted <= (2 * lease.seconds * SECOND + SLACK_NANOS) / (1 - clockDrift),
        member,
        "lease %d of %d s has outlived its last renewal by %.0f ns with a leader",
        id,
        lease.seconds,
        lasted);
  }
}
