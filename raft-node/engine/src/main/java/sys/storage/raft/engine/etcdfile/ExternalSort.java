package sys.storage.raft.engine.etcdfile;

import com.google.common.primitives.Ints;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Sorts short records by their unsigned bytes, in bounded memory: sorted runs go to a file, and are
 * merged from there. Not thread-safe.
 */
final class ExternalSort {

  private static final int RUN_BYTES = 2 << 20;
  private static final int MERGED_RUNS = 128;
  private static final int READ_BYTES = 16 << 10;

  /** The heap that an array and the reference to it take besides the content. */
  private static final int RECORD_OVERHEAD = 24;

  private final ScratchFile file;
  private final int runBytes;
  private final List<byte[]> unsorted = new ArrayList<>();
  private final Queue<Run> runs = new ArrayDeque<>();
  private int unsortedBytes;
  private long size;

  /** Receives the records in order. */
  @FunctionalInterface
  interface Sink {
    void add(byte[] record) throws IOException;
  }

  /** Creates an empty sort. Others may append to the same file, also from a {@link Sink}. */
  ExternalSort(ScratchFile file) {
    this(file, RUN_BYTES);
  }

  ExternalSort(ScratchFile file, int runBytes) {
    this.file = file;
    this.runBytes = runBytes;
  }

  /** Returns how many records were added. */
  long size() {
    return size;
  }

  void add(byte[] record) throws IOException {
    unsorted.add(record);
    size++;
    unsortedBytes += record.length + RECORD_OVERHEAD;
    if (unsortedBytes >= runBytes) {
      spill();
    }
  }

  /** Removes all records, in ascending order. */
  void drain(Sink sink) throws IOException {
    spill();
    while (runs.size() > MERGED_RUNS) {
      long start = file.size();
      merge(MERGED_RUNS, this::write);
      runs.add(new Run(start, file.size()));
    }
    merge(runs.size(), sink);
  }

  private void spill() throws IOException {
    unsorted.sort(Arrays::compareUnsigned);
    long start = file.size();
    for (byte[] record : unsorted) {
      write(record);
    }
    runs.add(new Run(start, file.size()));
    unsorted.clear();
    unsortedBytes = 0;
  }

  private void write(byte[] record) throws IOException {
    file.append(Ints.toByteArray(record.length));
    file.append(record);
  }

  private void merge(int count, Sink sink) throws IOException {
    var open = new PriorityQueue<Run>((a, b) -> Arrays.compareUnsigned(a.current, b.current));
    for (int i = 0; i < count; i++) {
      Run run = runs.remove();
      if (run.advance()) {
        open.add(run);
      }
    }
    while (!open.isEmpty()) {
      Run least = open.remove();
      sink.add(least.current);
      if (least.advance()) {
        open.add(least);
      }
    }
  }

  /** A sorted part of the file. It has a buffer only while it is being merged. */
  private final class Run {
    private final long end;
    private long position;
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private byte[] current = new byte[0];

    private Run(long start, long end) {
      this.position = start;
      this.end = end;
    }

    private boolean advance() throws IOException {
      if (position == end) {
        return false;
      }
      current = take(Ints.fromByteArray(take(Integer.BYTES)));
      return true;
    }

    private byte[] take(int length) throws IOException {
      if (buffer.remaining() < length) {
        int ahead = (int) Math.min(Math.max(length, READ_BYTES), end - position);
        buffer = ByteBuffer.wrap(file.read(position, ahead));
      }
      byte[] taken = new byte[length];
      buffer.get(taken);
      position += length;
      return taken;
    }
  }
}
