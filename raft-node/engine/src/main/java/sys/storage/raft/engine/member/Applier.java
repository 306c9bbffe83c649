package sys.storage.raft.engine.member;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import sys.storage.raft.core.Effects;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.state.ApplyResult;
import sys.storage.raft.engine.state.StateMachine;
import sys.storage.raft.engine.state.etcd.EtcdCommandCost;
import sys.storage.raft.engine.state.standby.lineage.StandbyCodec;
import sys.storage.raft.engine.storage.NodeStorage;
import sys.storage.raft.engine.storage.snapshot.SnapshotInput;

/**
 * Executes committed entries, answers their proposers, and releases reads that wait for an index.
 */
final class Applier implements Work {

  private static final long MOST_UNTOLD_BYTES = 64 << 10;

  /**
   * The most entries that count as {@linkplain Work#isShort short} work. This is about one batch of
   * commands from many concurrent clients.
   */
  private static final int SHORT_ENTRIES = 64;

  private static final int SHORT_BYTES = 16 << 10;

  /**
   * Replies are passed to the waiting requests once their total size reaches this limit. Without a
   * limit, the replies to all entries that a member replays after a restart might not fit on its
   * heap, because small commands can have large replies.
   */
  private static final long MAX_REPLY_BYTES = 1 << 20;

  private final StateMachine state;
  private final NodeStorage storage;
  private final PendingRequests pending;
  private final Mailbox mailbox;
  private final StateHashes hashes;
  private final ReplayClock replay;

  private final LaneQueue<Task> waiting;
  private List<Task> taken = List.of();

  private final PriorityQueue<Reader> readers =
      new PriorityQueue<>(Comparator.comparingLong(Reader::index).thenComparingLong(Reader::order));

  /** False while a helping thread, which may be an event loop, executes the taken tasks. */
  private boolean mayWait;

  /** Whether a helping thread found the state locked, and left its tasks to the lane's thread. */
  private volatile boolean handedBack;

  private volatile boolean executesLong;
  private long readersSeen;
  private final long mostUntoldBytes;
  private long untoldBytes;
  private long passedIndex;

  /**
   * @param order arrival order among the readers that wait for the same index
   */
  private record Reader(long index, long order, CompletableFuture<Long> passed) {}

  /**
   * @param length how many ordinary entries the work is worth
   */
  private record Task(Effects.ToApply toApply, int length) {}

  Applier(
      Lane execution,
      StateMachine state,
      NodeStorage storage,
      PendingRequests pending,
      Mailbox mailbox,
      StateHashes hashes,
      ReplayClock replay,
      long maxApplyBytes) {
    this.waiting = new LaneQueue<>(execution);
    this.state = state;
    this.storage = storage;
    this.pending = pending;
    this.mailbox = mailbox;
    this.hashes = hashes;
    this.replay = replay;
    // The core limits the bytes of entries that it has handed out but not yet seen applied.
    // Progress is reported by half of that limit, so that the core can always hand out more.
    this.mostUntoldBytes = Math.min(MOST_UNTOLD_BYTES, maxApplyBytes / 2);
    this.passedIndex = state.appliedIndex();
  }

  void submit(Effects.ToApply toApply) {
    waiting.add(new Task(toApply, length(toApply)));
  }

  /**
   * Completes the future when the index is applied: on the applying thread, or now if it already
   * is.
   */
  void whenApplied(long index, CompletableFuture<Long> passed) {
    synchronized (readers) {
      if (index > passedIndex) {
        readers.add(new Reader(index, readersSeen++, passed));
        return;
      }
    }
    passed.complete(index);
  }

  /**
   * Whether a snapshot is being loaded, or entries that may take long are being executed. Any
   * thread may call this.
   */
  boolean executesLong() {
    return executesLong;
  }

  int queued() {
    return waiting.size();
  }

  @Override
  public long restNanos() {
    return waiting.restNanos();
  }

  /**
   * False for a snapshot, for many entries, for a command that may touch many keys, and for entries
   * that must wait for the state's lock. A thread that helps with such work could not answer other
   * members meanwhile, and would cause an election.
   */
  @Override
  public boolean isShort() {
    return !handedBack && waiting.sum(Task::length) <= SHORT_ENTRIES;
  }

  @Override
  public boolean takeIfShort() {
    mayWait = false;
    taken = waiting.takeAllIf(this::isShort);
    return !taken.isEmpty();
  }

  private static int length(Effects.ToApply toApply) {
    return switch (toApply) {
      case Effects.ToApply.Entries(List<Entry> entries) ->
          entries.size() > SHORT_ENTRIES || Iterables.any(entries, Applier::mayBeLong)
              ? SHORT_ENTRIES + 1
              : entries.size();
      case Effects.ToApply.Restore _ -> SHORT_ENTRIES + 1;
    };
  }

  /** A standby command may hold thousands of the primary's commands, or load a whole snapshot. */
  private static boolean mayBeLong(Entry entry) {
    return entry.size() > SHORT_BYTES
        || StandbyCodec.isOne(entry)
        || (entry.kind() == Entry.Kind.COMMAND && EtcdCommandCost.isUnbounded(entry.payload()));
  }

  @Override
  public boolean take() {
    mayWait = true;
    handedBack = false;
    taken = waiting.takeAll();
    return !taken.isEmpty();
  }

  @Override
  public void carryOut() throws IOException {
    for (int i = 0; i < taken.size() && !handedBack; i++) {
      Task task = taken.get(i);
      executesLong = task.length() > SHORT_ENTRIES;
      switch (task.toApply()) {
        case Effects.ToApply.Entries(List<Entry> entries) -> {
          int executed = execute(entries);
          if (executed < entries.size()) {
            handBack(entries.subList(executed, entries.size()), taken.subList(i + 1, taken.size()));
          }
        }
        case Effects.ToApply.Restore(SnapshotMetadata snapshot) -> restore(snapshot);
      }
      executesLong = false;
      letPass(state.appliedIndex());
    }
    taken = List.of();
    tell(new Event.Applied(state.appliedIndex()));
  }

  /**
   * Reports the applied index to the core. Wakes the event loop only if the core might otherwise
   * reach its limit on unapplied bytes and stop handing out entries.
   */
  private void tell(Event.Applied applied) {
    if (untoldBytes > mostUntoldBytes) {
      mailbox.post(applied);
      untoldBytes = 0;
    } else {
      mailbox.note(applied);
    }
  }

  /**
   * Applies the entries, and takes a state hash at each multiple of the hash interval.
   *
   * @return how many entries were applied: all, unless a helping thread found the state locked
   */
  private int execute(List<Entry> entries) {
    int from = 0;
    for (int to = 1; to <= entries.size(); to++) {
      boolean round = entries.get(to - 1).index() % StateHashes.INTERVAL == 0;
      if (round || to == entries.size()) {
        while (from < to) {
          int applied = apply(entries.subList(from, to));
          if (applied == 0) {
            return from;
          }
          from += applied;
        }
      }
      if (round) {
        hashes.keep(state.hash());
      }
    }
    return from;
  }

  /** Applies some of the first entries, answers their proposers, and returns their number. */
  private int apply(List<Entry> entries) {
    replay.beginBatch();
    List<ApplyResult> results =
        mayWait
            ? state.apply(entries, MAX_REPLY_BYTES)
            : state.applyAtOnce(entries, MAX_REPLY_BYTES);
    replay.endBatch();
    for (int i = 0; i < results.size(); i++) {
      untoldBytes += entries.get(i).size();
    }
    if (!results.isEmpty()) {
      pending.executed(results);
    }
    return results.size();
  }

  private void handBack(List<Entry> rest, List<Task> later) {
    handedBack = true;
    waiting.putBack(later);
    waiting.putBack(List.of(new Task(new Effects.ToApply.Entries(rest), rest.size())));
  }

  private void restore(SnapshotMetadata snapshot) throws IOException {
    try (SnapshotInput input = storage.openNewestSnapshot()) {
      if (input.metadata().index() < snapshot.index()) {
        throw new IOException(
            "the newest snapshot has index %d, but the one to restore has %d"
                .formatted(input.metadata().index(), snapshot.index()));
      }
      state.restore(input);
      hashes.keepOfSnapshot(state.hash());
      pending.skipped(input.metadata().index());
    }
  }

  private void letPass(long appliedIndex) {
    var passed = new ArrayList<Reader>();
    synchronized (readers) {
      passedIndex = appliedIndex;
      while (!readers.isEmpty() && readers.element().index() <= appliedIndex) {
        passed.add(readers.remove());
      }
    }
    // A follower answers forwarded writes here, so their responses can share a frame as on a
    // leader.
    pending.answerTogether(passed, reader -> reader.passed().complete(appliedIndex));
  }
}
