package sys.storage.raft.engine.storage.log;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.HardState;
import sys.storage.raft.core.log.LogReader;
import sys.storage.raft.disk.CorruptionException;
import sys.storage.raft.disk.Disk;
import sys.storage.raft.engine.storage.log.LogRecovery.SegmentEnd;

/**
 * A member's log: entries, hard state and the removal mark ({@link #removed}). The log is stored in
 * segment files, which consist of checksummed frames. Each frame holds one {@link LogChange}.
 *
 * <p>One thread writes and compacts. Any thread may read, and sees only durable data. After a
 * failed write or fsync, the state of the disk is unknown, so every later write fails as well.
 *
 * <p>Entries are copied once, into one direct buffer. The JDK would copy heap buffers anyway, into
 * a per-thread cache of unlimited size.
 */
public final class DurableLog implements LogReader, Closeable {

  /** Consecutive changes are merged into one frame as long as their entries fit in this size. */
  private static final int MAX_MERGED_BYTES = 1 << 20;

  private static final int STAGING_BYTES = 256 << 10;
  private static final int FIRST_GENERATION = 1;

  /** A step of deletions ends once it has freed this much, usually after one segment. */
  static final int DELETION_STEP_BYTES = 4 << 20;

  private final SegmentPreallocator supply;
  private final Disk disk;
  private final Path directory;
  private final FrameEncoder encoder;
  private final UUID identity;
  private ByteBuffer staging = ByteBuffer.allocateDirect(STAGING_BYTES);

  /** Guards segments, contents and position between the writer and readers. */
  private final ReadWriteLock lock = new ReentrantReadWriteLock();

  private final Segments segments;
  private final LogContents contents;

  private long nextSequence;
  private long position;
  private boolean poisoned;

  /** Closed segments whose files still exist, oldest first. */
  private final Queue<Segment> obsolete = new ConcurrentLinkedQueue<>();

  private DurableLog(
      Disk disk,
      Path directory,
      UUID identity,
      SegmentPreallocator supply,
      Segments segments,
      LogRecovery.Recovered recovered) {
    this.disk = disk;
    this.directory = directory;
    this.supply = supply;
    this.encoder = new FrameEncoder(identity);
    this.identity = identity;
    this.segments = segments;
    this.contents = recovered.contents();
    this.nextSequence = recovered.nextSequence();
    this.position = recovered.end().position();
  }

  /**
   * Creates a log in the directory, deleting the remains of an unfinished creation.
   *
   * @param identity distinguishes this log's frames from those of another log
   * @param segmentBytes size of a segment, a multiple of 512
   * @param background prepares segments
   * @param birth the initial contents of the log; must have a hard state
   */
  public static DurableLog create(
      Disk disk,
      Path directory,
      UUID identity,
      int segmentBytes,
      Executor background,
      LogChange birth)
      throws IOException {
    disk.createDirectories(directory);
    for (String name : disk.list(directory)) {
      disk.delete(directory.resolve(name));
    }
    disk.syncDirectory(directory);
    var supply = new SegmentPreallocator(disk, directory, segmentBytes, background);
    var segments = new Segments();
    segments.add(supply.take(FIRST_GENERATION, TornWriteDetection.BYTES));
    var empty =
        new LogRecovery.Recovered(
            new LogContents(0), 1, 0, new SegmentEnd(0, SegmentEnd.Kind.OPEN), Optional.empty());
    var log = new DurableLog(disk, directory, identity, supply, segments, empty);
    log.write(List.of(birth));
    return log;
  }

  /**
   * Recovers a log.
   *
   * @throws CorruptionException when the log is damaged
   */
  public static DurableLog open(
      Disk disk, Path directory, UUID identity, int segmentBytes, Executor background)
      throws IOException {
    var supply = new SegmentPreallocator(disk, directory, segmentBytes, background);
    supply.deleteLeftovers();
    var segments = new Segments();
    try {
      segments.openAll(disk, directory);
      var recovered = new LogRecovery(directory, identity, segments.all()).run();
      segments.active().rewrite(recovered.lastFrame(), recovered.end().position());
      disk.syncDirectory(directory);
      var log = new DurableLog(disk, directory, identity, supply, segments, recovered);
      log.finishRoll(recovered);
      return log;
    } catch (IOException | RuntimeException failure) {
      segments.close();
      throw failure;
    }
  }

  /** Completes a switch to a new segment that the previous process may have left unfinished. */
  private void finishRoll(LogRecovery.Recovered recovered) throws IOException {
    if (recovered.endBefore().isPresent()) {
      SegmentEnd before = recovered.endBefore().get();
      if (before.kind() == SegmentEnd.Kind.SEALED) {
        nextSequence--; // The seal may not be durable, so it is rewritten: see Segment.rewrite.
      }
      seal(segments.get(segments.active().generation() - 1), before.position());
    }
    if (recovered.end().kind() == SegmentEnd.Kind.TORN) {
      beginSegment(0);
    }
  }

  /**
   * Writes the changes in order; on return they are durable. Small ones share a frame.
   *
   * @throws IOException when a write or an fsync fails, now or earlier
   * @throws IllegalArgumentException when the entries do not continue the log's indexes; the frame
   *     that contains them is not written
   */
  public void write(List<LogChange> changes) throws IOException {
    for (LogChange change : LogChange.merge(changes, MAX_MERGED_BYTES)) {
      append(change);
    }
  }

  private void append(LogChange change) throws IOException {
    requireUsable();
    if (change.isEmpty()) {
      return;
    }
    contents.check(change);
    poisoned = true; // cleared when the whole write has succeeded
    LogChange written = change;
    if (position == 0 || !fits(change)) {
      written = withAllState(change);
      if (position > 0 || !fits(written)) {
        beginSegment(frameBytes(written));
      }
    }
    FrameIndex.Location location = writeFrame(written);
    lock.writeLock().lock();
    try {
      contents.apply(written, location);
      position += frameBytes(written);
    } finally {
      lock.writeLock().unlock();
    }
    poisoned = false;
    if (position > segments.active().bytes() / 2) {
      supply.prepare();
    }
  }

  private void requireUsable() throws IOException {
    if (poisoned) {
      throw new IOException(
          "an earlier write to %s failed, so no further writes are accepted".formatted(directory));
    }
  }

  /**
   * Adds the current hard state and removal mark to the change. A segment's first frame must repeat
   * both, so that older segments can be deleted.
   */
  private LogChange withAllState(LogChange change) {
    return new LogChange(
        change.resetTo(),
        change.truncateFrom(),
        change.entries(),
        change.hardState().or(() -> Optional.of(contents.hardState())),
        change.removed().isPresent() ? change.removed() : contents.removed());
  }

  private static long frameBytes(LogChange change) {
    return FrameHeader.frameBytes(FrameBody.encodedBytes(change));
  }

  /** Whether the frame fits into the active segment and leaves room for the seal. */
  private boolean fits(LogChange change) {
    return position + frameBytes(change) + FrameHeader.SEAL_BYTES <= segments.active().bytes();
  }

  /**
   * Switches to a new segment. The new file gets its name before the old segment is sealed, so a
   * seal without a next segment proves that a segment was lost.
   *
   * @param bytes size of the new segment's first frame
   */
  private void beginSegment(long bytes) throws IOException {
    int generation = segments.active().generation() + 1;
    if (hasObsolete() && !supply.hasSpareFor(bytes + FrameHeader.SEAL_BYTES)) {
      deleteObsolete(Long.MAX_VALUE); // Otherwise this thread might wait for their space forever.
    }
    Segment next = supply.take(generation, bytes + FrameHeader.SEAL_BYTES);
    seal(segments.active(), position);
    lock.writeLock().lock();
    try {
      segments.add(next);
      position = 0;
    } finally {
      lock.writeLock().unlock();
    }
  }

  private void seal(Segment segment, long at) throws IOException {
    segment.file().write(encoder.seal(segment, nextSequence), at);
    segment.file().sync();
    nextSequence++;
  }

  private FrameIndex.Location writeFrame(LogChange change) throws IOException {
    var location = new FrameIndex.Location(segments.active().generation(), position);
    long bytes = frameBytes(change);
    if (bytes > staging.capacity() && bytes <= MAX_MERGED_BYTES) {
      // A bulk load writes many such frames, and new memory for each would cause page faults.
      staging = ByteBuffer.allocateDirect(MAX_MERGED_BYTES);
    }
    if (bytes <= staging.capacity()) {
      writeFrame(change, staging);
    } else {
      try (Arena arena = Arena.ofConfined()) {
        writeFrame(change, arena.allocate(bytes).asByteBuffer());
      }
    }
    nextSequence++;
    return location;
  }

  private void writeFrame(LogChange change, ByteBuffer frame) throws IOException {
    encoder.encode(change, contents.lastIndex(), segments.active(), nextSequence, frame);
    segments.active().file().writeOverZeros(frame, position, segments.active().bytes());
    segments.active().file().sync();
  }

  /**
   * Drops the segments that hold nothing but entries up to {@code index}, and takes the first step
   * of {@link #deleteSomeObsolete}.
   */
  public void compactTo(long index) throws IOException {
    requireUsable();
    if (position == 0) {
      return; // The hard state is only in older segments until the active one has a frame.
    }
    int keep = contents.generationAfter(index).orElse(segments.active().generation());
    List<Segment> dropped;
    lock.writeLock().lock();
    try {
      dropped = segments.removeBefore(keep);
      if (dropped.isEmpty()) {
        return;
      }
      contents.dropBefore(keep);
    } finally {
      lock.writeLock().unlock();
    }
    poisoned = true; // A segment that was left out would cause a gap.
    for (Segment segment : dropped) {
      segment.close();
      obsolete.add(segment);
    }
    poisoned = false;
    deleteSomeObsolete();
  }

  /**
   * Deletes the files of some dropped segments. Each deletion needs an fsync, so deleting gigabytes
   * in one step would delay writes for long enough to cost a leader its leadership.
   */
  public void deleteSomeObsolete() throws IOException {
    requireUsable();
    poisoned = true; // If a deletion fails, deleting later segments would leave a gap.
    deleteObsolete(DELETION_STEP_BYTES);
    poisoned = false;
  }

  private void deleteObsolete(long bytes) throws IOException {
    for (long freed = 0; freed < bytes && hasObsolete(); freed += obsolete.remove().bytes()) {
      // Each deletion is made durable before the next, so that a crash cannot leave a gap.
      disk.discard(obsolete.element().path(), /* durably= */ true);
    }
  }

  /** Whether dropped segments wait for their deletion. Any thread may call this. */
  public boolean hasObsolete() {
    return !obsolete.isEmpty();
  }

  /** The size of the segments that wait for their deletion. Any thread may call this. */
  public long obsoleteBytes() {
    return obsolete.stream().mapToLong(Segment::bytes).sum();
  }

  @Override
  public long nextLandmark(long index) {
    lock.readLock().lock();
    try {
      return contents.nextLandmark(index);
    } finally {
      lock.readLock().unlock();
    }
  }

  @Override
  public List<Entry> read(long from, long to, long maxBytes) {
    lock.readLock().lock();
    try {
      if (from < contents.firstIndex() || to > contents.lastIndex() || from > to) {
        throw new IllegalArgumentException(
            "entries %d..%d are not in the log, which holds %d..%d"
                .formatted(from, to, contents.firstIndex(), contents.lastIndex()));
      }
      var entries = new ArrayList<Entry>();
      long bytes = 0;
      int frame = contents.frames().find(from);
      var reader = new FrameReader(identity);
      for (long next = from; next <= to; frame++) {
        long lastOfFrame = Math.min(to, contents.frames().lastEntry(frame, contents.lastIndex()));
        FrameIndex.Location location = contents.frames().location(frame);
        ByteBuffer body = reader.readBody(segments.get(location.generation()), location.position());
        for (Entry entry : FrameBody.entries(body, next, lastOfFrame, maxBytes - bytes)) {
          if (!entries.isEmpty() && bytes + entry.size() > maxBytes) {
            return entries;
          }
          entries.add(entry);
          bytes += entry.size();
          next++;
        }
        if (next <= lastOfFrame) {
          return entries;
        }
      }
      return entries;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    } finally {
      lock.readLock().unlock();
    }
  }

  /**
   * Index of the oldest entry. Only the writing thread may call this and the next three accessors.
   */
  public long firstIndex() {
    return contents.firstIndex();
  }

  /** Index of the newest entry; {@code firstIndex() - 1} when there is none. */
  public long lastIndex() {
    return contents.lastIndex();
  }

  public HardState hardState() {
    return contents.hardState();
  }

  /** Index of the configuration that removed this node, if one did. */
  public OptionalLong removed() {
    return contents.removed();
  }

  /** The total size of the segments on disk. Any thread may call this. */
  public long bytes() {
    lock.readLock().lock();
    try {
      return segments.bytes();
    } finally {
      lock.readLock().unlock();
    }
  }

  /** The size on disk of the entries after this index. Any thread may call this. */
  public long bytesAfter(long index) {
    lock.readLock().lock();
    try {
      if (index >= contents.lastIndex() || contents.frames().isEmpty()) {
        return 0;
      }
      int frame = contents.frames().find(Math.max(index + 1, contents.firstIndex()));
      FrameIndex.Location start = contents.frames().location(frame);
      return segments.sealedBytes(start.generation()) + position - start.position();
    } finally {
      lock.readLock().unlock();
    }
  }

  /**
   * Finds the entries to drop so that the segments fit into {@code bytes}. Any thread may call
   * this.
   *
   * @param covered the last entry that may be dropped
   * @return the last entry of the segments to delete; 0 if none needs to be or may be deleted
   */
  public long surplus(long bytes, long covered) {
    lock.readLock().lock();
    try {
      int keep = segments.firstWithin(bytes);
      // The last entry is never dropped, because the core needs its term to check the next entry.
      long last = Math.min(covered, contents.lastIndex() - 1);
      int needed = contents.generationAfter(last).orElse(keep);
      int first = Math.min(keep, needed);
      return first > segments.firstGeneration() ? contents.lastBefore(first) : 0;
    } finally {
      lock.readLock().unlock();
    }
  }

  /** Closes the files, after writing and reading have ended. */
  @Override
  public void close() throws IOException {
    supply.close();
    segments.close();
  }
}
