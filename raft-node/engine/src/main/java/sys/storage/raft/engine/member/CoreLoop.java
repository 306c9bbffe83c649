package sys.storage.raft.engine.member;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Effects;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.RaftCore;
import sys.storage.raft.core.Reply;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.core.message.Message;

/**
 * The event loop, which is the only code that accesses the core. Each turn takes all events since
 * the last turn, passes them to the core, and carries out the effects.
 */
final class CoreLoop implements Work {

  private static final Logger log = LoggerFactory.getLogger(CoreLoop.class);

  /**
   * The least average time between two published statuses. It does not apply if a turn produces
   * notices, or if a caller has asked for a fresh status.
   */
  private static final long STATUS_INTERVAL_NANOS = 1_000_000;

  /**
   * A member that has rested may publish this many statuses in a row, which covers the turns of one
   * write. Delaying a status would wake the loop's thread twice, and costs more than building it.
   */
  private static final int STATUS_BURST = 6;

  /** The longest delay before a skipped status update is published. */
  private static final long STATUS_DELAY_NANOS = 5_000_000;

  /** A turn that is delayed by up to this much does not count as late. */
  private static final long USUAL_DELAY_NANOS = 10_000_000;

  private final RaftCore core;
  private final Lanes clock;
  private final Mailbox mailbox;
  private final LogWriter logWriter;
  private final Applier applier;
  private final PendingRequests pending;
  private final Consumer<List<Message>> send;
  private final MemberListener listener;
  private final GroupCommit groupCommit;

  private final Collection<Expectation> expectations = new ConcurrentLinkedQueue<>();

  private Mailbox.Turn turn = Mailbox.Turn.EMPTY;
  private volatile CoreStatus status;
  private volatile long term;
  private volatile long lastTurnNanos;

  /** Each status moves this time forward by one interval, but never beyond the present. */
  private long statusNanos;

  /** When the core needs its next turn, even if no event arrives. */
  private long dueNanos;

  CoreLoop(
      RaftCore core,
      Lanes clock,
      Mailbox mailbox,
      LogWriter logWriter,
      Applier applier,
      PendingRequests pending,
      Consumer<List<Message>> send,
      MemberListener listener) {
    this.core = core;
    this.clock = clock;
    this.mailbox = mailbox;
    this.logWriter = logWriter;
    this.applier = applier;
    this.pending = pending;
    this.send = send;
    this.listener = listener;
    this.groupCommit = new GroupCommit(mailbox);
    this.status = core.status();
    this.term = core.term();
    this.lastTurnNanos = clock.nanos();
    this.dueNanos = lastTurnNanos;
  }

  /** Unlike the term in {@link #status}, this changes before any message of a new term leaves. */
  long term() {
    return term;
  }

  /** The last published status, which is at most a few milliseconds old. */
  CoreStatus status() {
    return status;
  }

  /**
   * Completes with the first status that satisfies the predicate, or with the current one on
   * timeout.
   *
   * @param nanos the timeout
   */
  CompletableFuture<CoreStatus> await(Predicate<CoreStatus> wanted, long nanos) {
    var seen = new CompletableFuture<CoreStatus>();
    expectations.add(new Expectation(wanted, clock.nanos() + nanos, seen));
    return seen;
  }

  private record Expectation(
      Predicate<CoreStatus> wanted, long deadlineNanos, CompletableFuture<CoreStatus> seen) {

    boolean isOver(CoreStatus status, long now) {
      return deadlineNanos - now <= 0 || wanted.test(status);
    }
  }

  /** When the last turn began, by the clock of the {@link Lanes}. */
  long lastTurnNanos() {
    return lastTurnNanos;
  }

  @Override
  public long restNanos() {
    if (mailbox.isClosed()) {
      return UNTIL_WOKEN;
    }
    long now = clock.nanos();
    return Math.min(mailbox.restNanos(now), dueNanos - now);
  }

  /**
   * A log writer that ran turns which wait for the disk would fall behind with its own writes. The
   * leader would then take its disk for slow, and hand over.
   */
  @Override
  public boolean isShort() {
    return !status.sendsFromDisk();
  }

  @Override
  public boolean take() {
    turn = mailbox.take(clock.nanos());
    return true;
  }

  @Override
  public void carryOut() {
    long now = clock.nanos();
    long lateNanos = Math.max(0, now - dueNanos - USUAL_DELAY_NANOS);
    lastTurnNanos = now;
    var events = new ArrayList<Event>(turn.events().size() + 1);
    events.add(new Event.Tick(now, clock.wallNanos(), lateNanos));
    events.addAll(turn.events());
    Effects effects = core.step(events);
    term = core.term();
    dueNanos = now + core.restNanos();
    listener.turned(events, effects);
    groupCommit.taken(turn.commands());
    carryOut(effects);
    groupCommit.decide(now);
    publishStatus(now, !effects.notices().isEmpty(), events);
  }

  private void publishStatus(long now, boolean remarkable, List<Event> events) {
    List<Consumer<CoreStatus>> observers = turn.observers();
    turn = Mailbox.Turn.EMPTY;
    if (remarkable || !observers.isEmpty() || now - statusNanos > STATUS_INTERVAL_NANOS) {
      CoreStatus fresh = core.status();
      logStall(fresh.diskStalled());
      status = fresh;
      long rested = Math.min(now - statusNanos, STATUS_BURST * STATUS_INTERVAL_NANOS);
      statusNanos = now - Math.max(0, rested - STATUS_INTERVAL_NANOS);
      observers.forEach(observer -> observer.accept(fresh));
      meetExpectations(fresh, now);
    } else if (!Iterables.all(events, CoreLoop::isUsual)) {
      dueNanos = Math.min(dueNanos, now + STATUS_DELAY_NANOS);
    }
  }

  /**
   * Whether an event is routine and changes nothing that a caller waits for. An idle member should
   * not wake up again just to publish the status after such an event.
   */
  private static boolean isUsual(Event event) {
    return event instanceof Event.Tick
        || event instanceof Event.Received(Message.HeartbeatResponse _);
  }

  private void meetExpectations(CoreStatus fresh, long now) {
    expectations.removeIf(
        expectation -> expectation.isOver(fresh, now) && expectation.seen().complete(fresh));
  }

  private void logStall(boolean stalled) {
    if (stalled && !status.diskStalled()) {
      log.error(
          "the disk has not finished a write for ten election timeouts. This member will not lead"
              + " until the write finishes. Check the volume");
    } else if (!stalled && status.diskStalled()) {
      log.warn("the disk has finished a write: this member resumes normal operation");
    }
  }

  private void carryOut(Effects effects) {
    effects.persist().ifPresent(logWriter::put);
    if (!effects.messages().isEmpty()) {
      send.accept(effects.messages());
    }
    // Process replies before applying: a waiter must be registered before its entry is executed.
    for (Reply reply : effects.replies()) {
      pending.answer(reply);
      if (reply instanceof Reply.Proposed(long _, long index, long _)) {
        groupCommit.proposed(index, lastTurnNanos);
      }
    }
    for (Effects.ToApply toApply : effects.apply()) {
      groupCommit.executable(lastIndex(toApply));
      applier.submit(toApply);
    }
  }

  private static long lastIndex(Effects.ToApply toApply) {
    return switch (toApply) {
      case Effects.ToApply.Entries(List<Entry> entries) -> entries.getLast().index();
      case Effects.ToApply.Restore(SnapshotMetadata snapshot) -> snapshot.index();
    };
  }
}
