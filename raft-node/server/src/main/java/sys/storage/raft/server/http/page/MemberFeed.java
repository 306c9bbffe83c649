package sys.storage.raft.server.http.page;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Effects;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.Notice;
import sys.storage.raft.core.PersistBatch;
import sys.storage.raft.core.RaftCore;
import sys.storage.raft.engine.admin.MemberStatusBuilder;
import sys.storage.raft.engine.member.MemberListener;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.storage.NodeStorage;
import sys.storage.raft.engine.storage.WriteResult;
import sys.storage.raft.server.process.telemetry.RaftNoticeLogger;

/**
 * A feed of this member's state. Publishes the state whenever the Raft core emits a notice, so that
 * even a brief state is visible. Also polls for other changes, such as a growing log.
 */
public final class MemberFeed extends Feed<MemberObservation> implements MemberListener {

  /**
   * The capacity of the queue of unpublished notices. Further notices are dropped while it is full,
   * because no viewer could read that many.
   */
  private static final int MAX_WAITING = 64;

  /** How often to poll for changes that emit no notice. */
  private static final long LOOK_MILLIS = 100;

  private final RaftNode node;
  private final MemberStatusBuilder statusBuilder;
  private final BlockingQueue<Turn> turns = new ArrayBlockingQueue<>(MAX_WAITING);
  private volatile Optional<Running> running = Optional.empty();
  private volatile boolean watched;

  private record Running(RaftCore core, NodeStorage storage) {}

  /** The notices of one step of the core, and the core's status after that step. */
  private record Turn(CoreStatus status, List<String> notices) {}

  public MemberFeed(RaftNode node, MemberStatusBuilder statusBuilder) {
    this.node = node;
    this.statusBuilder = statusBuilder;
  }

  @Override
  public void started(RaftCore core, NodeStorage storage) {
    running = Optional.of(new Running(core, storage));
  }

  /** Runs on the event loop, which is the only place where the core may be accessed. */
  @Override
  public void turned(List<Event> events, Effects effects) {
    if (!watched || effects.notices().isEmpty()) {
      return;
    }
    List<String> notices =
        effects.notices().stream()
            .filter(notice -> !(notice instanceof Notice.MessageRefused))
            .map(RaftNoticeLogger::words)
            .toList();
    if (!notices.isEmpty()) {
      running.ifPresent(member -> {
        var _ = turns.offer(new Turn(member.core.status(), notices));
      });
    }
  }

  @Override
  public void written(List<PersistBatch> batches, WriteResult result, long nanos) {}

  /** Returns this member's current status, even if the feed has no reader. */
  public NodeStatus status() {
    return statusBuilder.status();
  }

  /** Returns the last entries of the log, without their keys and values. */
  public List<LogEntrySummary> log() {
    return sight(new RecentLogEntryCache()).log().stream()
        .map(entry -> entry.line().withoutKey())
        .toList();
  }

  @Override
  protected Runnable begin(Consumer<MemberObservation> taker) {
    turns.clear();
    watched = true;
    Thread thread = Thread.ofVirtual().name("member-feed").start(() -> watch(taker));
    return () -> {
      watched = false;
      thread.interrupt();
    };
  }

  private void watch(Consumer<MemberObservation> taker) {
    var entries = new RecentLogEntryCache();
    MemberObservation last = sight(entries);
    taker.accept(last);
    try {
      while (true) {
        Optional<Turn> turn = Optional.ofNullable(turns.poll(LOOK_MILLIS, TimeUnit.MILLISECONDS));
        MemberObservation now =
            turn.map(it -> sight(it.status, entries, it.notices)).orElseGet(() -> sight(entries));
        if (turn.isPresent() || now.differs(last)) {
          taker.accept(now);
          last = now;
        }
      }
    } catch (InterruptedException e) {
      // The last reader was closed.
    }
  }

  private MemberObservation sight(RecentLogEntryCache entries) {
    return node.member()
        .map(member -> sight(member.status(), entries, List.of()))
        .orElseGet(() -> new MemberObservation(statusBuilder.status(), List.of(), List.of()));
  }

  private MemberObservation sight(
      CoreStatus core, RecentLogEntryCache entries, List<String> notices) {
    return new MemberObservation(
        node.member()
            .map(member -> statusBuilder.of(member, core))
            .orElseGet(statusBuilder::status),
        running.map(member -> entries.read(member.storage.log(), core)).orElse(List.of()),
        notices);
  }

  @Override
  protected MemberObservation stateOf(MemberObservation item) {
    return new MemberObservation(item.status(), item.log(), List.of());
  }
}
