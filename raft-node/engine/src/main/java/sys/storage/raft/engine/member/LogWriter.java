package sys.storage.raft.engine.member;

import java.io.IOException;
import java.util.List;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.PersistBatch;
import sys.storage.raft.engine.storage.NodeStorage;
import sys.storage.raft.engine.storage.WriteResult;

/** Makes batches durable. All queued batches share one write and one fsync. */
final class LogWriter implements Work {

  private final Lanes clock;
  private final NodeStorage storage;
  private final Mailbox mailbox;
  private final MemberListener listener;

  private final LaneQueue<PersistBatch> waiting;

  private List<PersistBatch> writing = List.of();

  LogWriter(Lane disk, Lanes clock, NodeStorage storage, Mailbox mailbox, MemberListener listener) {
    this.waiting = new LaneQueue<>(disk);
    this.clock = clock;
    this.storage = storage;
    this.mailbox = mailbox;
    this.listener = listener;
  }

  void put(PersistBatch batch) {
    waiting.add(batch);
  }

  int queued() {
    return waiting.size();
  }

  @Override
  public long restNanos() {
    return storage.hasObsoleteLog() ? 0 : waiting.restNanos();
  }

  @Override
  public boolean take() {
    writing = waiting.takeAll();
    return !writing.isEmpty() || storage.hasObsoleteLog();
  }

  @Override
  public void carryOut() throws IOException {
    if (!writing.isEmpty()) {
      write();
    }
    if (storage.hasObsoleteLog()) {
      storage.deleteSomeObsoleteLog();
    }
  }

  private void write() throws IOException {
    long before = clock.nanos();
    WriteResult result = storage.write(writing);
    listener.written(writing, result, clock.nanos() - before);
    result
        .refused()
        .forEach(refused ->
            mailbox.post(new Event.SnapshotRefused(refused.snapshotIndex(), refused.reason())));
    mailbox.post(new Event.Persisted(writing.getLast().number()));
    writing = List.of();
  }
}
