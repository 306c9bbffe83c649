package sys.storage.raft.engine.store.watch;

import com.google.common.primitives.ImmutableIntArray;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.engine.resources.memory.ResponseBuilder;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader;
import sys.storage.raft.engine.state.keyspace.changes.ChangePosition;
import sys.storage.raft.engine.state.keyspace.changes.ChangesResult;
import sys.storage.raft.engine.state.keyspace.history.ChangeEvent;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins.Pin;
import sys.storage.raft.engine.state.read.ReadableChanges;
import sys.storage.raft.etcd.api.WatchResponse;

/**
 * Encodes the events of revisions that are too large for one piece. The events are encoded once for
 * all watches of a member that want the same selection, and are kept while any of those watches
 * sends them. Thread-safe.
 */
public final class LargeRevisions {

  /** A batch can end with the largest event, which holds two values. */
  private static final int WORKING_BYTES = 4 << 20;

  private static final int BUFFER_BYTES = 16 << 10;

  private final ReadableChanges state;
  private final MemoryAccount account;
  private final int pieceBytes;
  private final Map<Subject, Events> inUse = new HashMap<>();

  private record Subject(long revision, Selection selection) {}

  /**
   * @param pieceBytes the size of a batch of events, and of a fragment. The last event of a
   *     fragment may exceed it
   */
  public LargeRevisions(ReadableChanges state, MemoryAccount account, int pieceBytes) {
    this.state = state;
    this.account = account;
    this.pieceBytes = pieceBytes;
  }

  int pieceBytes() {
    return pieceBytes;
  }

  /** Returns a handle for the events of a revision, which the caller must close once. */
  synchronized Events open(long revision, Selection selection) {
    Events events = inUse.computeIfAbsent(new Subject(revision, selection), Events::new);
    events.users++;
    return events;
  }

  synchronized boolean isEncoded(long revision, Selection selection) {
    Events events = inUse.get(new Subject(revision, selection));
    return events != null && events.encoded.isPresent();
  }

  /** The encoded {@code events} field of a watch response. */
  final class Events implements AutoCloseable {

    private final Subject subject;
    private final ReentrantLock encoding = new ReentrantLock();
    private int users;
    private volatile Optional<Payload> encoded = Optional.empty();
    private volatile ImmutableIntArray fragmentEnds = ImmutableIntArray.of();

    private Events(Subject subject) {
      this.subject = subject;
    }

    /**
     * Encodes the events, unless another watch has done so. May block.
     *
     * @return false if the revision has been compacted, or its events exceed the largest response
     * @throws MemoryExhaustedException if the wait for memory takes too long
     */
    boolean encode(Pin pin) throws InterruptedException {
      encoding.lockInterruptibly();
      try {
        if (encoded.isEmpty()) {
          var builder = new ResponseBuilder(account, account::newReservation);
          encoded = Optional.of(builder.<EtcdFailure>build(WORKING_BYTES, out -> write(pin, out)));
        }
        return true;
      } catch (EtcdFailure compacted) {
        return false;
      } finally {
        encoding.unlock();
      }
    }

    private void write(Pin pin, OutputStream bytes) throws IOException, EtcdFailure {
      Selection selection = subject.selection();
      var out = CodedOutputStream.newInstance(bytes, BUFFER_BYTES);
      var ends = ImmutableIntArray.builder();
      int fragmentStart = 0;
      var position = ChangePosition.startOf(subject.revision());
      while (position.revision() == subject.revision()) {
        if (out.getTotalBytesWritten() > EtcdRangeReader.MAX_RESPONSE_BYTES
            || !(state.changes(selection.range(), position, pieceBytes, selection.previous(), pin)
                instanceof ChangesResult.Events(List<ChangeEvent> batch, ChangePosition next))) {
          throw new EtcdFailure(EtcdFailure.Reason.COMPACTED);
        }
        for (ChangeEvent change : batch) {
          if (change.revision() == subject.revision() && selection.wants(change)) {
            // End a fragment only when another event follows, so that none is empty.
            if (out.getTotalBytesWritten() - fragmentStart > pieceBytes) {
              fragmentStart = out.getTotalBytesWritten();
              ends.add(fragmentStart);
            }
            out.writeMessage(WatchResponse.EVENTS_FIELD_NUMBER, selection.event(change));
          }
        }
        position = next;
      }
      out.flush();
      fragmentEnds = ends.add(out.getTotalBytesWritten()).build();
    }

    /**
     * Returns the number of responses that the events need, which is 0 if there are none.
     *
     * @param inFragments whether a response may end in the middle of the revision
     */
    int responses(boolean inFragments) {
      if (encoded.orElseThrow().size() == 0) {
        return 0;
      }
      return inFragments ? fragmentEnds.length() : 1;
    }

    /** Returns the events of one of the {@link #responses}. The caller must close them. */
    Payload response(int number, boolean inFragments) {
      Payload all = encoded.orElseThrow();
      return inFragments
          ? all.part(number == 0 ? 0 : fragmentEnds.get(number - 1), fragmentEnds.get(number))
          : all.share();
    }

    @Override
    public void close() {
      synchronized (LargeRevisions.this) {
        if (--users > 0) {
          return;
        }
        inUse.remove(subject);
      }
      encoded.ifPresent(Payload::close);
    }
  }
}
