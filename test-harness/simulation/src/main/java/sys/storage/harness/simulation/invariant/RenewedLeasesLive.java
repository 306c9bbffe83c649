package sys.storage.harness.simulation.invariant;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;
import sys.storage.harness.simulation.world.node.Command;
import sys.storage.harness.simulation.world.node.LeaseCommand;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.message.Message;

/**
 * A lease that is renewed in time at a healthy member does not expire. {@link LeasesEndInTime}
 * covers the renewals that were acknowledged. This invariant covers those that still wait for an
 * answer.
 *
 * <p>A leader must not expire a lease while any renewal that reached the leader before the lease's
 * end still waits there. Such a leader cannot renew leases.
 *
 * <p>A follower is healthy if it has heard from the leader steadily. While the network is faulty,
 * such a follower need not get a renewal through, but must have stopped waiting for an earlier
 * leader.
 */
public final class RenewedLeasesLive extends Invariant {

  /** A longer silence of the leader interrupts a follower's contact. */
  private static final long GAP_NANOS = 200_000_000;

  /** Enough for a follower to end its wait, open a link and send the renewal again. */
  private static final long STEADY_NANOS = 700_000_000;

  private final LongSupplier now;
  private final LeasesEndInTime leases;
  private final Set<Renewal> waiting = new LinkedHashSet<>();
  private final Map<MemberId, Contact> contacts = new HashMap<>();

  /** A time in which a follower has heard from the leader of one term without a gap. */
  private record Contact(long term, long sinceNanos, long lastNanos) {

    boolean lasts(long leaderTerm, long nowNanos) {
      return term == leaderTerm && nowNanos - lastNanos <= GAP_NANOS;
    }
  }

  /** One attempt of a renewal, with the member's status when the attempt began. */
  private record Attempt(CoreStatus status, long begunNanos, Future<?> result) {}

  /** A client's request at one member. */
  public final class Renewal {
    private final MemberId member;
    private final long id;
    private final boolean inTime;
    private final long arrivedNanos = now.getAsLong();
    private Optional<Attempt> attempt = Optional.empty();

    private Renewal(MemberId member, long id) {
      this.member = member;
      this.id = id;
      this.inTime = arrivedNanos < leases.promisedUntilNanos(id);
    }

    private Optional<Attempt> running() {
      return attempt.filter(it -> !it.result().isDone());
    }

    /** The member has begun an attempt. */
    public void attempted(CoreStatus status, Future<?> result) {
      attempt = Optional.of(new Attempt(status, now.getAsLong(), result));
    }

    /** The member has answered the client. */
    public void answered() {
      waiting.remove(this);
    }
  }

  /**
   * @param now true time
   */
  public RenewedLeasesLive(LongSupplier now, LeasesEndInTime leases) {
    this.now = now;
    this.leases = leases;
  }

  /** A renewal has arrived at a member, in time or not. */
  public Renewal arrived(MemberId member, long id) {
    var renewal = new Renewal(member, id);
    waiting.add(renewal);
    return renewal;
  }

  @Override
  protected void started(MemberHistory member) {
    waiting.removeIf(renewal -> renewal.member.equals(member.id()));
  }

  @Override
  protected void turned(Turn turn) {
    CoreStatus status = turn.after();
    if (status.leader().isEmpty()) {
      contacts.remove(turn.member().id());
      return;
    }
    for (Event event : turn.events()) {
      if (event instanceof Event.Received(Message message)
          && message.envelope().from().equals(status.leader().get())) {
        heard(turn.member().id(), status.term());
      } else if (status.role() == Role.LEADER
          && event instanceof Event.Propose proposal
          && proposal.kind() == Entry.Kind.COMMAND
          && Command.decode(ByteBuffer.wrap(proposal.payload()))
              instanceof LeaseCommand.Revoke revoke
          && revoke.ranOut()) {
        expires(turn.member().id(), status.term(), revoke.id());
      }
    }
  }

  private void heard(MemberId follower, long term) {
    long nanos = now.getAsLong();
    Contact last = contacts.get(follower);
    long since = last != null && last.lasts(term, nanos) ? last.sinceNanos() : nanos;
    contacts.put(follower, new Contact(term, since, nanos));
  }

  private void expires(MemberId leader, long term, long id) {
    List<String> neglectedAt =
        waiting.stream()
            .filter(renewal ->
                renewal.member.equals(leader)
                    ? waitsAtLeader(renewal, term, id)
                    : waitsAtHealthyFollower(renewal, term, id))
            .map(renewal -> renewal.member.name())
            .toList();
    require(
        neglectedAt.isEmpty(),
        leader,
        "expires lease %d, although a renewal that arrived in time waits at %s",
        id,
        neglectedAt);
  }

  private boolean waitsAtLeader(Renewal renewal, long term, long id) {
    return renewal
        .running()
        .filter(it -> it.status().role() == Role.LEADER && it.status().term() == term)
        .filter(it -> it.begunNanos() < leases.promisedUntilNanos(id))
        .isPresent();
  }

  private boolean waitsAtHealthyFollower(Renewal renewal, long term, long id) {
    long steadyFrom = now.getAsLong() - STEADY_NANOS;
    Contact contact = contacts.get(renewal.member);
    return renewal.id == id
        && renewal.inTime
        && contact != null
        && contact.lasts(term, now.getAsLong())
        && Math.max(contact.sinceNanos(), renewal.arrivedNanos) <= steadyFrom
        && (leases.wasCalmAt(renewal.arrivedNanos)
            || renewal.running().filter(it -> it.status().term() < term).isPresent());
  }
}
