package sys.storage.raft.node.state;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The changes of the most recent revisions, in order. The changes of each key form a linked list.
 * Every revision has at least one change, except for the revision given to {@link #pass}. Not
 * thread-safe.
 */
final class History implements AutoCloseable {

  private static final int SLICE_BYTES = 256 << 10;
  private static final int SLICE_CHANGES = 512;

  private final ByteRing ring = new ByteRing();

  /** The position of the first change of each retained revision, as a circular array. */
  private long[] positions = new long[1024];

  /** The changes up to and including this revision have been discarded. */
  private long forgotten;

  private long newest;

  /** Creates an empty history whose first change will follow {@code revision}. */
  History(long revision) {
    this.forgotten = revision;
    this.newest = revision;
  }

  long memoryBytes() {
    return ring.memoryBytes();
  }

  /** Returns the newest revision whose changes have been discarded. */
  long forgotten() {
    return forgotten;
  }

  /**
   * Appends a change of the newest revision or the one after it.
   *
   * @return its position
   */
  long append(HistoryRecord change) {
    long position = ring.end();
    if (change.revision() == newest + 1) {
      newest++;
      rememberPosition(position);
    } else if (change.revision() != newest) {
      throw new IllegalStateException(
          "a change at revision %d is out of order after revision %d"
              .formatted(change.revision(), newest));
    }
    byte[] encoded = change.encode();
    ring.append(encoded, encoded.length);
    if (holds(change.previous())) {
      ring.overwrite(
          change.previous() + HistoryRecord.NEXT_AT,
          ByteBuffer.allocate(8).putLong(position).array());
    }
    return position;
  }

  /**
   * Skips revisions that have no changes in this history. All earlier changes must have been
   * discarded.
   *
   * @param revision the last skipped revision, which becomes the only retained one
   */
  void pass(long revision) {
    newest = revision;
    forgotten = revision - 1;
    positions[slot(revision)] = ring.end();
  }

  /** Whether the change at a position is still retained. False for {@link HistoryRecord#NONE}. */
  boolean holds(long position) {
    return position >= ring.start();
  }

  HistoryRecord at(long position) {
    byte[] encoded = new byte[sizeAt(position)];
    ring.read(position, encoded, encoded.length);
    return HistoryRecord.decode(encoded);
  }

  /** Returns the position that follows the change at a position. */
  long after(long position) {
    return position + sizeAt(position);
  }

  /** Returns the revision of the change at a position, without decoding the whole change. */
  long revisionAt(long position) {
    return number(position + HistoryRecord.REVISION_AT);
  }

  long previousOf(long position) {
    return number(position + HistoryRecord.PREVIOUS_AT);
  }

  /**
   * Returns the position of a revision's first change, or {@link #end} for the next revision.
   *
   * @param revision greater than {@link #forgotten}, and at most the newest revision plus one
   */
  long startOf(long revision) {
    return revision > newest ? ring.end() : positions[slot(revision)];
  }

  /** Returns the size of the retained changes. */
  long bytes() {
    return ring.end() - ring.start();
  }

  /** Returns the position at which the next change will be appended. */
  long end() {
    return ring.end();
  }

  /** Discards the oldest retained revision. */
  void forgetOldest() {
    forgotten++;
    ring.dropBefore(startOf(forgotten + 1));
  }

  /**
   * Consecutive changes.
   *
   * @param next the position that follows the last of the changes
   */
  record Slice(List<HistoryRecord> changes, long next) {}

  /** Reads the changes between two positions. Stops early at the size or count limit of a slice. */
  Slice slice(long from, long to) {
    var changes = new ArrayList<HistoryRecord>();
    long position = from;
    while (position < to && position - from < SLICE_BYTES && changes.size() < SLICE_CHANGES) {
      changes.add(at(position));
      position = after(position);
    }
    return new Slice(changes, position);
  }

  private int sizeAt(long position) {
    byte[] size = new byte[HistoryRecord.SIZE_BYTES];
    ring.read(position, size, size.length);
    return ByteBuffer.wrap(size).getInt();
  }

  private long number(long position) {
    byte[] bytes = new byte[Long.BYTES];
    ring.read(position, bytes, bytes.length);
    return ByteBuffer.wrap(bytes).getLong();
  }

  private void rememberPosition(long position) {
    if (newest - forgotten > positions.length) {
      long[] larger = new long[2 * positions.length];
      for (long revision = forgotten + 1; revision < newest; revision++) {
        larger[(int) (revision % larger.length)] = positions[slot(revision)];
      }
      positions = larger;
    }
    positions[slot(newest)] = position;
  }

  private int slot(long revision) {
    return (int) (revision % positions.length);
  }

  @Override
  public void close() {
    ring.close();
  }
}
