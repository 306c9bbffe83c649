package sys.storage.raft.engine.storage.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import sys.storage.raft.disk.CorruptionException;
import sys.storage.raft.disk.Disk;

/** The files of the log, oldest first. The log's lock guards them against concurrent readers. */
final class Segments implements Closeable {

  private final NavigableMap<Integer, Segment> byGeneration = new TreeMap<>();

  /** Opens the existing segments. The caller must call {@link #close} even if this fails. */
  void openAll(Disk disk, Path directory) throws IOException {
    var generations = new ArrayList<Integer>();
    if (disk.exists(directory)) {
      for (String name : disk.list(directory)) {
        Segment.generationOf(name).ifPresent(generations::add);
      }
    }
    if (generations.isEmpty()) {
      throw new CorruptionException(directory, 0, "it contains no log segment");
    }
    for (int generation : generations) {
      if (!byGeneration.isEmpty() && byGeneration.lastKey() != generation - 1) {
        throw new CorruptionException(
            directory.resolve(Segment.name(generation - 1)), 0, "the segment is missing");
      }
      add(Segment.open(disk, directory, generation));
    }
  }

  /** Makes a segment the active one. */
  void add(Segment segment) {
    byGeneration.put(segment.generation(), segment);
  }

  /** The newest segment, to which frames are appended. */
  Segment active() {
    return byGeneration.lastEntry().getValue();
  }

  Segment get(int generation) {
    Segment segment = byGeneration.get(generation);
    if (segment == null) {
      throw new IllegalStateException("segment %d is gone".formatted(generation));
    }
    return segment;
  }

  List<Segment> all() {
    return List.copyOf(byGeneration.values());
  }

  int firstGeneration() {
    return byGeneration.firstKey();
  }

  /** Removes and returns the segments before a generation, but does not delete their files. */
  List<Segment> removeBefore(int generation) {
    NavigableMap<Integer, Segment> older = byGeneration.headMap(generation, false);
    List<Segment> removed = List.copyOf(older.values());
    older.clear();
    return removed;
  }

  /** Bytes that the segments take on the disk. */
  long bytes() {
    return bytes(byGeneration);
  }

  /** Bytes of the segments from a generation on, without the active one. */
  long sealedBytes(int from) {
    return bytes(byGeneration.subMap(from, true, active().generation(), false));
  }

  private static long bytes(NavigableMap<Integer, Segment> segments) {
    return segments.values().stream().mapToLong(Segment::bytes).sum();
  }

  /**
   * Returns the oldest generation such that its segment and all later ones fit into {@code bytes}.
   * If even the active segment alone does not fit, returns its generation.
   */
  int firstWithin(long bytes) {
    int first = active().generation();
    long taken = active().bytes();
    for (Segment older : byGeneration.headMap(first, false).descendingMap().values()) {
      taken += older.bytes();
      if (taken > bytes) {
        break;
      }
      first = older.generation();
    }
    return first;
  }

  @Override
  public void close() throws IOException {
    for (Segment segment : byGeneration.values()) {
      segment.close();
    }
  }
}
