package sys.storage.raft.engine.member;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import sys.storage.raft.disk.ReadableFile;
import sys.storage.raft.engine.state.StateMachine;
import sys.storage.raft.engine.storage.snapshot.OpenSnapshotFile;
import sys.storage.raft.engine.storage.snapshot.VirtualSnapshotFile;

/**
 * Serves snapshots straight from the state, for a member that cannot write to its volume. Only one
 * capture is open at a time, because each has a copy of the sessions and leases on the heap.
 * Readers of the same index share that capture, and a reader of a later index ends it. Thread-safe.
 *
 * <p>A reader also fails if the writes meanwhile exceed the history that is kept for readers.
 */
final class MemorySnapshots {

  private final UUID clusterId;
  private final StateMachine state;
  private final StateHashes hashes;
  private final Set<Handle> handles = new HashSet<>();
  private Optional<Open> open = Optional.empty();

  private record Open(StateMachine.Capture capture, VirtualSnapshotFile file) {}

  MemorySnapshots(UUID clusterId, StateMachine state, StateHashes hashes) {
    this.clusterId = clusterId;
    this.state = state;
    this.hashes = hashes;
  }

  /** Opens a snapshot of the current state. The caller must close the result. */
  synchronized OpenSnapshotFile hold() throws IOException {
    if (open.isEmpty() || open.get().file.metadata().index() < state.appliedIndex()) {
      release();
      open = Optional.of(capture());
    }
    var handle = new Handle();
    handles.add(handle);
    VirtualSnapshotFile file = open.get().file;
    return new OpenSnapshotFile(file.metadata(), handle, file.bodyAt());
  }

  private Open capture() throws IOException {
    StateMachine.Capture capture = state.captureForClient();
    try {
      var file = new VirtualSnapshotFile(clusterId, capture.metadata(), capture.start());
      capture.hash().ifPresent(hashes::keepOfSnapshot);
      return new Open(capture, file);
    } catch (IOException | RuntimeException e) {
      capture.close();
      throw e;
    }
  }

  private void release() {
    handles.clear();
    open.ifPresent(it -> it.capture.close());
    open = Optional.empty();
  }

  private final class Handle implements ReadableFile {

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
      synchronized (MemorySnapshots.this) {
        if (!handles.contains(this)) {
          throw new IOException(
              "a later backup has replaced this one: take one backup at a time while the member cannot write to its volume");
        }
        return open.orElseThrow().file.read(target, position);
      }
    }

    @Override
    public void close() {
      synchronized (MemorySnapshots.this) {
        if (handles.remove(this) && handles.isEmpty()) {
          release();
        }
      }
    }
  }
}
