package sys.storage.raft.engine.storage.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sys.storage.raft.disk.Disk;
import sys.storage.raft.disk.DiskFile;

/**
 * One file of the log, zero-filled before its first frame.
 *
 * @param generation 1, 2, 3 …: segments are numbered without gaps
 * @param bytes size of the file
 */
record Segment(int generation, Path path, DiskFile file, long bytes) implements Closeable {

  private static final Pattern NAME = Pattern.compile("segment-([0-9]{10})\\.log");

  static String name(int generation) {
    return "segment-%010d.log".formatted(generation);
  }

  /** Parses the generation from a file name; empty if the file is not a segment. */
  static Optional<Integer> generationOf(String fileName) {
    Matcher matcher = NAME.matcher(fileName);
    return matcher.matches() ? Optional.of(Integer.parseInt(matcher.group(1))) : Optional.empty();
  }

  static Segment open(Disk disk, Path directory, int generation) throws IOException {
    Path path = directory.resolve(name(generation));
    DiskFile file = disk.open(path);
    return new Segment(generation, path, file, file.size());
  }

  /**
   * Ensures that the last frame that recovery has read is durable. If the previous process was
   * killed between a write and its fsync, the last frame exists only in the page cache. The frame
   * is written again, because a new fsync does not cover pages on which an earlier fsync failed.
   */
  void rewrite(long from, long to) throws IOException {
    ByteBuffer frame = ByteBuffer.allocate(Math.toIntExact(to - from));
    file.read(frame, from);
    file.write(frame.flip(), from);
    file.sync();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
