package sys.storage.raft.engine.member;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import sys.storage.raft.disk.ReadableFile;
import sys.storage.raft.engine.storage.snapshot.OpenSnapshotFile;

/**
 * Tracks the standbys and archivers that read a snapshot and then the log after it, until they have
 * caught up. Their calls carry no identity, so a reader is recognized by its position. Thread-safe.
 */
final class ExportReaders {

  /** How long a reader without an open snapshot may take to ask for more of the log. */
  static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(5);

  private final LongSupplier clock;
  private final Set<Reader> readers = new HashSet<>();

  ExportReaders(LongSupplier clock) {
    this.clock = clock;
  }

  /** Returns the same snapshot, whose reader is tracked from now on. */
  synchronized OpenSnapshotFile track(OpenSnapshotFile snapshot) {
    var reader = new Reader(snapshot);
    readers.add(reader);
    return new OpenSnapshotFile(snapshot.metadata(), reader, snapshot.bodyAt());
  }

  /** See {@link LocalOperations#logExported}. */
  synchronized void logRead(long after, int entries, boolean reachesEnd) {
    for (Reader reader : readers) {
      if (reader.hasSnapshot
          && !reader.caughtUp
          && reader.after <= after
          && after <= reader.sentTo) {
        reader.after = after;
        reader.sentTo = after + entries;
        reader.seenNanos = clock.getAsLong();
        reader.caughtUp = reachesEnd;
        return;
      }
    }
  }

  /** The index after which a reader needs the log; {@link Long#MAX_VALUE} if none does. */
  synchronized long neededAfter() {
    long now = clock.getAsLong();
    readers.removeIf(it -> !it.open && (it.caughtUp || now - it.seenNanos > PATIENCE_NANOS));
    return readers.stream()
        .filter(it -> !it.caughtUp)
        .mapToLong(it -> it.after)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Forgets the readers that need an entry up to the index. Returns whether there were any. */
  synchronized boolean abandonUpTo(long index) {
    return readers.removeIf(it -> !it.caughtUp && it.after < index);
  }

  private final class Reader implements ReadableFile {
    private final OpenSnapshotFile snapshot;
    private long after;
    private long sentTo;
    private long seenNanos = clock.getAsLong();
    private boolean open = true;
    private boolean hasSnapshot;
    private boolean caughtUp;

    Reader(OpenSnapshotFile snapshot) {
      this.snapshot = snapshot;
      this.after = snapshot.metadata().index();
      this.sentTo = after;
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
      return noteRead(position, snapshot.file().read(target, position));
    }

    @Override
    public int readDirect(ByteBuffer target, long position) throws IOException {
      return noteRead(position, snapshot.file().readDirect(target, position));
    }

    /** Any log that was read before this point went to another reader at the same position. */
    private int noteRead(long position, int bytes) {
      synchronized (ExportReaders.this) {
        after = snapshot.metadata().index();
        sentTo = after;
        seenNanos = clock.getAsLong();
        hasSnapshot = position + bytes >= snapshot.metadata().sizeBytes();
        caughtUp = false;
      }
      return bytes;
    }

    @Override
    public void close() throws IOException {
      synchronized (ExportReaders.this) {
        open = false;
        if (!hasSnapshot) {
          readers.remove(this);
        }
      }
      snapshot.close();
    }
  }
}
