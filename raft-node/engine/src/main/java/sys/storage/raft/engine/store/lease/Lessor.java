package sys.storage.raft.engine.store.lease;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Reply;
import sys.storage.raft.core.Role;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.Scheduler;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.keyspace.LeaseJournal;
import sys.storage.raft.engine.state.keyspace.LeaseSilence;
import sys.storage.raft.etcd.api.LeaseSilenceRequest;

/**
 * Renews leases and revokes expired leases, while this member is the leader. Thread-safe. Only
 * {@link #look} may block.
 *
 * <p>A check reads only the leases that have changed or are due. Due leases are revoked in batches,
 * one after the other, so that the writes of clients get their turn in between.
 */
public final class Lessor {

  /**
   * The longest allowed interval between calls of {@link #tick}. It is therefore also the longest
   * delay before an expiry is detected.
   */
  public static final long LOOK_NANOS = 250_000_000;

  /** The longest time that clients get to renew, after the leader could not renew leases. */
  private static final long LONGEST_GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * After SIGTERM, etcd closes its port at once, but renews leases on open streams for five seconds
   * plus two election timeouts. This time covers election timeouts of up to five seconds.
   */
  private static final long ETCD_SHUTDOWN_NANOS = TimeUnit.SECONDS.toNanos(15);

  /** The most leases in a batch of revocations. */
  private static final int BATCH_LEASES = 256;

  /** A batch ends with the lease at which it reaches this many keys. */
  private static final int BATCH_KEYS = 1_024;

  private final Leases leases;
  private final Scheduler clock;
  private final LeaseExpiryTracker deadlines;
  private final SilenceRecorder recorder;

  /**
   * The pending revocations by lease id, each with a future that completes when it ends. Prevents a
   * second revocation of the same lease, which would only fill the log.
   */
  private final Map<Long, CompletableFuture<Boolean>> ending = new ConcurrentHashMap<>();

  /** Whether due leases are waiting for proof that this member can renew leases. */
  private final AtomicBoolean confirming = new AtomicBoolean();

  private final AtomicBoolean looking = new AtomicBoolean();
  private final AtomicLong lastTerm = new AtomicLong();

  /** The deadlines reflect the grants and revocations up to this position. */
  private volatile LeaseJournal.Position followed = LeaseJournal.Position.NONE;

  private volatile OptionalLong followedEtcdNanos = OptionalLong.empty();

  /** The leases in the replicated state. */
  public interface Leases {

    /** Returns whether any lease exists. Never blocks. */
    boolean exist();

    /** Returns a copy of the granted TTLs in seconds, by lease id. */
    SortedMap<Long, Long> granted();

    /** Returns the leases that were granted or revoked after a position. */
    LeaseJournal.Changes changes(LeaseJournal.Position since);

    /** Counts the keys that are attached to a lease, up to a limit. */
    int countKeys(long id, int limit);

    /** Returns the granted TTL of a lease in seconds, or empty if the lease does not exist. */
    OptionalLong secondsOf(long id);

    /** Returns the id of the lease that a command grants, or empty for any other command. */
    OptionalLong grantedBy(byte[] command);

    /** Returns whether the reply to a grant says that the lease was created. */
    boolean wasCreated(byte[] reply);

    /** Completes with the reason why a caller may not renew a lease, or with empty. */
    CompletableFuture<Optional<EtcdFailure.Reason>> renewalDenial(Caller caller, long id);

    /** Proposes the revocation of a lease. The future completes when it is executed, or fails. */
    CompletableFuture<?> revoke(RaftMember leader, long id);

    /** Returns the leases that were not renewed since a change of leader. Never blocks. */
    LeaseSilence silence();

    /** Proposes a change of {@link #silence}, and completes with whether it was executed. */
    CompletableFuture<Boolean> record(RaftMember leader, LeaseSilenceRequest news);
  }

  public Lessor(Leases leases, Scheduler clock) {
    this.leases = leases;
    this.clock = clock;
    this.deadlines = new LeaseExpiryTracker(LOOK_NANOS, leases::secondsOf);
    this.recorder = new SilenceRecorder(leases, clock, this::deductSilence);
  }

  /** Takes the time off the leases that have been silent under earlier leaders. */
  private void deductSilence(RaftMember member, long term) {
    long now = clock.nanos();
    leases
        .silence()
        .millis()
        .forEach(it ->
            deadlines.shorten(
                it.getKey(), TimeUnit.MILLISECONDS.toNanos(it.getValue()), term, now));
    expire(member, nextBatch(now), term, now);
  }

  /** Starts a {@link #look} as a task of the scheduler, unless it would find nothing to do. */
  public void tick(RaftMember member) {
    noteEtcd(member);
    recorder.tick(member, expires(member));
    if (looking.get()) {
      return;
    }
    CoreStatus status = member.status();
    if (status.role() != Role.LEADER) {
      return;
    }
    if (!leases.exist() && ending.isEmpty() && deadlines.isEmpty()) {
      // Otherwise the next look would take this time for a pause, and extend the first lease by it.
      deadlines.look(List.of(), status.term(), clock.nanos());
      return;
    }
    looking.set(true);
    clock.after(
        0,
        () -> {
          look(member);
          looking.set(false);
        });
  }

  private void noteEtcd(RaftMember member) {
    if (member.admission().followsEtcd()) {
      followedEtcdNanos = OptionalLong.of(clock.nanos());
    }
  }

  /** Revokes the expired leases, if the member is the leader. Calls must not overlap. */
  public void look(RaftMember member) {
    noteEtcd(member);
    CoreStatus status = member.status();
    if (status.role() != Role.LEADER) {
      return;
    }
    long term = status.term();
    if (lastTerm.getAndSet(term) != term) {
      followed = LeaseJournal.Position.NONE;
      // A revocation of an earlier term may wait for an index that an idle log never reaches.
      List.copyOf(ending.values()).forEach(revocation -> revocation.complete(false));
    }
    if (!expires(member)) {
      // Track no deadlines while writes are refused, as in a standby cluster. Each lease then
      // starts with its full TTL when the standby is promoted.
      followed = LeaseJournal.Position.NONE;
      deadlines.suspend(term, clock.nanos());
      return;
    }
    LeaseJournal.Changes changes = leases.changes(followed);
    followed = changes.end();
    List<Long> changed = changes.ids().orElseGet(this::grantedOrTracked);
    long now = clock.nanos();
    deadlines.look(changed, term, now);
    expire(member, nextBatch(now), term, now);
  }

  private boolean expires(RaftMember member) {
    return member.admission().writeRefusal().isEmpty() && !etcdMayStillRenew();
  }

  private boolean etcdMayStillRenew() {
    OptionalLong since = followedEtcdNanos;
    return since.isPresent() && clock.nanos() - since.getAsLong() < ETCD_SHUTDOWN_NANOS;
  }

  private List<Long> grantedOrTracked() {
    return Stream.concat(leases.granted().keySet().stream(), deadlines.ids().stream()).toList();
  }

  /** Leases stay at the front until they are gone, so no further batch starts during a slow one. */
  private List<Long> nextBatch(long checkedNanos) {
    List<Long> due = deadlines.due(checkedNanos, BATCH_LEASES);
    int size = 0;
    for (int keys = 0; size < due.size() && keys < BATCH_KEYS; size++) {
      keys += leases.countKeys(due.get(size), BATCH_KEYS - keys);
    }
    return due.subList(0, size);
  }

  private void expire(RaftMember member, List<Long> batch, long term, long checkedNanos) {
    if (batch.isEmpty() || !confirming.compareAndSet(false, true)) {
      return;
    }
    whenAbleToRenew(
        member,
        term,
        () -> {
          CompletableFuture<?>[] revocations =
              batch.stream()
                  .map(id -> revoke(member, id, term, checkedNanos))
                  .toArray(CompletableFuture<?>[]::new);
          // The thread that completes a revocation must not wait for the state.
          var _ =
              CompletableFuture.allOf(revocations)
                  .thenRun(
                      () -> clock.after(0, () -> continueAfter(member, batch, term, checkedNanos)));
        });
  }

  private void continueAfter(RaftMember member, List<Long> batch, long term, long checkedNanos) {
    batch.forEach(deadlines::dropIfGone);
    List<Long> next = nextBatch(checkedNanos);
    // Refused revocations wait for the next check, so that they are not repeated without a pause.
    if (!next.equals(batch)) {
      expire(member, next, term, checkedNanos);
    }
  }

  /**
   * Runs the expiry after a read round, which is what a renewal waits for. A leader that cannot
   * renew leases therefore expires none. If the round was slow, renewals may be held up on their
   * way too, so they get as much time again.
   */
  private void whenAbleToRenew(RaftMember member, long term, Runnable expiry) {
    long begin = clock.nanos();
    var _ =
        member
            .read(false, Runnable::run)
            .whenComplete((reply, _) ->
                clock.after(
                    Math.min(clock.nanos() - begin, LONGEST_GRACE_NANOS),
                    () -> {
                      confirming.set(false);
                      if (reply instanceof Reply.ReadReady && member.status().term() == term) {
                        expiry.run();
                      }
                    }));
  }

  private CompletableFuture<?> revoke(RaftMember member, long id, long term, long checkedNanos) {
    var outcome = new CompletableFuture<Boolean>();
    CompletableFuture<Boolean> pending = ending.putIfAbsent(id, outcome);
    if (pending != null) {
      return pending;
    }
    CompletableFuture<?> revocation =
        deadlines.expire(id, term, checkedNanos)
            ? leases.revoke(member, id)
            : CompletableFuture.completedFuture(true);
    // After a failure, the next check finds the lease still expired and tries again.
    var _ = outcome.thenRun(() -> ending.remove(id));
    var _ = revocation.whenComplete((_, failure) -> outcome.complete(failure == null));
    return outcome;
  }

  /**
   * Grants a lease. First waits for any pending revocation of an older lease with the same id, so
   * that the revocation cannot remove the new lease.
   *
   * @param command proposes the grant
   */
  public CompletableFuture<CommandResult> grant(
      long id, Supplier<CompletableFuture<CommandResult>> command) {
    deadlines.grants(id);
    return ending
        .getOrDefault(id, CompletableFuture.completedFuture(true))
        .thenCompose(_ -> command.get())
        .whenComplete((result, _) -> {
          boolean created =
              result instanceof CommandResult.Executed(long _, byte[] reply)
                  && leases.wasCreated(reply);
          deadlines.granted(
              id, created ? leases.secondsOf(id) : OptionalLong.empty(), clock.nanos());
        })
        // A caller that times out completes this future, which would skip the step above.
        .copy();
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
    return member
        .read(false, starter)
        .thenCompose(reply -> recorded(member, id, renewed(member, reply, id)));
  }

  /** The next leader would let a lease end early if the log still showed it as silent. */
  private CompletableFuture<RenewalResult> recorded(
      RaftMember member, long id, RenewalResult result) {
    return result instanceof RenewalResult.Renewed && leases.silence().contains(id)
        ? recorder
            .renewed(member, id)
            .thenApply(done -> done ? result : new RenewalResult.NotLeading())
        : CompletableFuture.completedFuture(result);
  }

  private RenewalResult renewed(RaftMember member, Reply reply, long id) {
    if (!(reply instanceof Reply.ReadReady)) {
      return new RenewalResult.NotLeading();
    }
    OptionalLong seconds = leases.secondsOf(id);
    return seconds.isPresent()
            && deadlines.renew(id, seconds.getAsLong(), member.status().term(), clock.nanos())
        ? new RenewalResult.Renewed(seconds.getAsLong())
        : new RenewalResult.Over();
  }

  /** Returns a lease's remaining whole seconds, or empty if it has no deadline here yet. */
  public OptionalLong secondsLeft(long id) {
    return deadlines.secondsLeft(id, clock.nanos());
  }
}
