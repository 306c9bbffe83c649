package sys.storage.raft.node.page;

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
import sys.storage.raft.node.admin.StatusView;
import sys.storage.raft.node.member.MemberListener;
import sys.storage.raft.node.member.RaftNode;
import sys.storage.raft.node.storage.NodeStorage;
import sys.storage.raft.node.storage.WriteResult;
import sys.storage.raft.node.telemetry.NoticeLog;

/**
 * What this member does: a sight for each notice of its core, so that none of its states is missed,
 * however short, and others as its log grows.
 */
public final class MemberFeed extends Feed<MemberSight> implements MemberListener {

  /** Notices that wait; a member that makes more of them is not to be followed by eye. */
  private static final int MAX_WAITING = 64;

  /** How often it is looked whether the log has grown. */
  private static final long LOOK_MILLIS = 100;

  private final RaftNode node;
  private final StatusView view;
  private final BlockingQueue<Turn> turns = new ArrayBlockingQueue<>(MAX_WAITING);
  private volatile Optional<Running> running = Optional.empty();
  private volatile boolean watched;

  private record Running(RaftCore core, NodeStorage storage) {}

  /** What the core has said, and how it was then. */
  private record Turn(CoreStatus status, List<String> notices) {}

  public MemberFeed(RaftNode node, StatusView view) {
    this.node = node;
    this.view = view;
  }

  @Override
  public void started(RaftCore core, NodeStorage storage) {
    running = Optional.of(new Running(core, storage));
  }

  /** On the loop, which alone may ask the core. */
  @Override
  public void turned(List<Event> events, Effects effects) {
    if (!watched || effects.notices().isEmpty()) {
      return;
    }
    List<String> notices =
        effects.notices().stream()
            .filter(notice -> !(notice instanceof Notice.MessageRefused))
            .map(NoticeLog::words)
            .toList();
    if (!notices.isEmpty()) {
      running.ifPresent(
          member -> {
            var unused = turns.offer(new Turn(member.core.status(), notices));
          });
    }
  }

  @Override
  public void written(List<PersistBatch> batches, WriteResult result, long nanos) {}

  /** What this member is now, whoever watches. */
  public NodeStatus status() {
    return view.status();
  }

  /** The last entries of the log now. */
  public List<LogLine> log() {
    return sight(new LastEntries()).log().stream().map(entry -> entry.line().withoutKey()).toList();
  }

  @Override
  protected Runnable begin(Consumer<MemberSight> taker) {
    turns.clear();
    watched = true;
    Thread thread = Thread.ofVirtual().name("member-feed").start(() -> watch(taker));
    return () -> {
      watched = false;
      thread.interrupt();
    };
  }

  private void watch(Consumer<MemberSight> taker) {
    var entries = new LastEntries();
    MemberSight last = sight(entries);
    taker.accept(last);
    try {
      while (true) {
        Optional<Turn> turn = Optional.ofNullable(turns.poll(LOOK_MILLIS, TimeUnit.MILLISECONDS));
        MemberSight now =
            turn.map(it -> sight(it.status, entries, it.notices)).orElseGet(() -> sight(entries));
        if (turn.isPresent() || now.differs(last)) {
          taker.accept(now);
          last = now;
        }
      }
    } catch (InterruptedException e) {
      // No page watches any more.
    }
  }

  private MemberSight sight(LastEntries entries) {
    return node.member()
        .map(member -> sight(member.status(), entries, List.of()))
        .orElseGet(() -> new MemberSight(view.status(), List.of(), List.of()));
  }

  private MemberSight sight(CoreStatus core, LastEntries entries, List<String> notices) {
    return new MemberSight(
        node.member().map(member -> view.of(member, core)).orElseGet(view::status),
        running.map(member -> entries.read(member.storage.log(), core)).orElse(List.of()),
        notices);
  }
}
