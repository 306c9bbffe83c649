package sys.storage.raft.engine.store.lease;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Reply;
import sys.storage.raft.core.Role;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.Scheduler;
import sys.storage.raft.etcd.api.LeaseSilenceRequest;

/**
 * Keeps changes of leader from prolonging a lease for ever (rule 48 in docs/internals/protocol.md).
 * Every member measures the time since the last record, and the leader writes it to the log.
 * Thread-safe, and never blocks.
 */
final class SilenceRecorder {

  private static final long MILLI = 1_000_000;
  private static final long SHORTEST_INTERVAL_NANOS = 2 * Lessor.LOOK_NANOS;

  /** The interval between records grows with the term, so that a long TTL needs few of them. */
  private static final int INTERVALS_PER_AGE = 16;

  /** Clients usually renew after a third of the TTL, so a lease is overdue a little later. */
  private static final long OVERDUE_MILLIS_PER_SECOND = 400;

  private static final int MOST_RENEWALS = 10_000;

  private final Lessor.Leases leases;
  private final Scheduler clock;
  private final Listener listener;

  /** The record since which {@link #witnessedNanos} counts. */
  private long seenRecords = -1;

  private long witnessedNanos;
  private long lookedNanos;
  private Optional<Term> led = Optional.empty();

  /** Learns that the log has the time of all earlier terms. */
  @FunctionalInterface
  interface Listener {
    void begun(RaftMember leader, long term);
  }

  /** A client that waits for its renewal to be recorded. */
  private record Renewal(long id, CompletableFuture<Boolean> recorded) {}

  /** The work of one term as leader. A proposal of an earlier term may never end. */
  private static final class Term {
    private final long number;
    private final long startNanos;
    private final Queue<Renewal> waiting = new ArrayDeque<>();
    private List<Renewal> proposed = List.of();
    private boolean flushing;
    private boolean recording;
    private boolean begun;
    private long dueNanos;

    /** The time that was recorded after the term's first record. */
    private long recordedMillis;

    private Term(long number, long startNanos) {
      this.number = number;
      this.startNanos = startNanos;
      this.dueNanos = startNanos;
    }
  }

  SilenceRecorder(Lessor.Leases leases, Scheduler clock, Listener listener) {
    this.leases = leases;
    this.clock = clock;
    this.listener = listener;
  }

  /**
   * Measures the time, and records it if that is due. Every member must call this regularly.
   *
   * @param expires whether this cluster decides when its leases end
   */
  synchronized void tick(RaftMember member, boolean expires) {
    CoreStatus status = member.status();
    witness(status);
    if (status.role() != Role.LEADER) {
      end();
      return;
    }
    Term term = enter(status.term());
    if (!expires) {
      term.begun = true;
    } else if (!term.recording && lookedNanos - term.dueNanos >= 0) {
      if (!term.begun) {
        begin(member, term);
      } else if (!leases.silence().isEmpty()) {
        term.recording = true;
        clock.after(0, () -> recordIfOverdue(member, term));
      }
    }
  }

  /** Counts neither the time without a leader, nor a pause of this process. */
  private void witness(CoreStatus status) {
    long now = clock.nanos();
    long records = leases.silence().records();
    if (records != seenRecords) {
      seenRecords = records;
      witnessedNanos = 0;
    } else if (status.leader().isPresent() && now - lookedNanos <= 2 * Lessor.LOOK_NANOS) {
      witnessedNanos += now - lookedNanos;
    }
    lookedNanos = now;
  }

  private Term enter(long number) {
    if (led.filter(it -> it.number >= number).isEmpty()) {
      end();
      led = Optional.of(new Term(number, clock.nanos()));
    }
    return led.orElseThrow();
  }

  private void end() {
    led.ifPresent(term -> {
      List<Renewal> open = Stream.concat(term.proposed.stream(), term.waiting.stream()).toList();
      term.waiting.clear();
      clock.after(0, () -> open.forEach(it -> it.recorded().complete(false)));
    });
    led = Optional.empty();
  }

  /** The read round makes sure that the entries of all earlier terms have been executed. */
  private void begin(RaftMember member, Term term) {
    term.recording = true;
    var _ =
        member
            .read(false, Runnable::run)
            .whenComplete((reply, _) ->
                clock.after(0, () -> begin(member, term, reply instanceof Reply.ReadReady)));
  }

  private synchronized void begin(RaftMember member, Term term, boolean current) {
    if (current && leases.exist() && FeatureLevel.SILENT_LEASES.isActiveAt(member.featureLevel())) {
      record(member, term);
    } else {
      term.begun = current;
      term.recording = false;
    }
  }

  /** Only the log can tell the time to a member that restarts, or to one that is cut off. */
  private void recordIfOverdue(RaftMember member, Term term) {
    long recordedMillis;
    long sinceMillis;
    synchronized (this) {
      recordedMillis = term.recordedMillis;
      sinceMillis = witnessedNanos / MILLI;
    }
    boolean overdue =
        leases
            .silence()
            .millis()
            .anyMatch(it ->
                it.getValue() > recordedMillis
                    || it.getValue() + sinceMillis
                        >= leases.secondsOf(it.getKey()).orElse(0) * OVERDUE_MILLIS_PER_SECOND);
    if (overdue) {
      record(member, term);
    } else {
      rest(term);
    }
  }

  private synchronized void record(RaftMember member, Term term) {
    if (!led.equals(Optional.of(term))) {
      return;
    }
    witness(member.status());
    var news =
        LeaseSilenceRequest.newBuilder()
            .setAfter(seenRecords)
            .setMillis(witnessedNanos / MILLI)
            .setNewTerm(!term.begun)
            .build();
    var _ =
        leases
            .record(member, news)
            .whenComplete((done, _) ->
                clock.after(0, () -> recorded(member, term, news, Objects.equals(done, true))));
  }

  private void recorded(RaftMember member, Term term, LeaseSilenceRequest news, boolean done) {
    synchronized (this) {
      witness(member.status());
      term.begun |= done;
      term.recordedMillis += done && !news.getNewTerm() ? news.getMillis() : 0;
    }
    if (done && news.getNewTerm()) {
      listener.begun(member, term.number);
    }
    rest(term);
  }

  private synchronized void rest(Term term) {
    long now = clock.nanos();
    term.recording = false;
    term.dueNanos =
        now
            + Math.max(SHORTEST_INTERVAL_NANOS, (now - term.startNanos) / INTERVALS_PER_AGE)
            - Lessor.LOOK_NANOS / 2;
  }

  /**
   * Ends the silence of a lease. The renewals that wait together share one entry.
   *
   * @return whether the log has the renewal. If not, the client must not rely on it
   */
  synchronized CompletableFuture<Boolean> renewed(RaftMember member, long id) {
    Term term = enter(member.status().term());
    var renewal = new Renewal(id, new CompletableFuture<>());
    term.waiting.add(renewal);
    if (!term.flushing) {
      term.flushing = true;
      clock.after(0, () -> flush(member, term));
    }
    return renewal.recorded();
  }

  private synchronized void flush(RaftMember member, Term term) {
    List<Renewal> batch =
        Stream.generate(term.waiting::poll)
            .limit(Math.min(term.waiting.size(), MOST_RENEWALS))
            .toList();
    term.proposed = batch;
    term.flushing = !batch.isEmpty();
    if (batch.isEmpty()) {
      return;
    }
    var news =
        LeaseSilenceRequest.newBuilder().addAllRenewed(batch.stream().map(Renewal::id).toList());
    var _ =
        leases
            .record(member, news.build())
            .whenComplete((done, _) ->
                clock.after(
                    0,
                    () -> {
                      batch.forEach(it -> it.recorded().complete(Objects.equals(done, true)));
                      flush(member, term);
                    }));
  }
}
