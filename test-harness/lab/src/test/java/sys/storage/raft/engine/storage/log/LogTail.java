package sys.storage.raft.engine.storage.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Consumer;
import sys.storage.raft.disk.CorruptionException;
import sys.storage.raft.disk.Disk;

/**
 * Follows the log of a possibly running member from another process, without modifying it. The log
 * is the most reliable record of what a member has done. The last frame read may not be fsynced
 * yet. Not thread-safe.
 */
public final class LogTail {

  private final Disk disk;
  private final Path directory;
  private final UUID identity;
  private OptionalInt generation = OptionalInt.empty();
  private long position;

  /**
   * @param directory the directory that contains the segments
   * @param identity the log's identity, which is the member's incarnation
   */
  public LogTail(Disk disk, Path directory, UUID identity) {
    this.disk = disk;
    this.directory = directory;
    this.identity = identity;
  }

  /**
   * Passes on the frames that were written since the last call, in order. The first call starts at
   * the oldest frame. Does nothing while there is no log.
   *
   * @throws CorruptionException when a segment that has a successor does not end with a complete
   *     frame
   * @throws IOException when a segment cannot be read, or was deleted before it was read to its end
   */
  public void poll(Consumer<LogChange> taker) throws IOException {
    if (generation.isEmpty()) {
      generation = oldest();
    }
    while (generation.isPresent()) {
      // Check for the successor before reading: once it exists, this segment is complete.
      boolean hasSuccessor = disk.exists(path(generation.getAsInt() + 1));
      read(hasSuccessor, taker);
      if (!hasSuccessor) {
        return;
      }
      generation = OptionalInt.of(generation.getAsInt() + 1);
      position = 0;
    }
  }

  private OptionalInt oldest() throws IOException {
    return disk.exists(directory)
        ? disk.list(directory).stream()
            .flatMap(name -> Segment.generationOf(name).stream())
            .mapToInt(Integer::intValue)
            .min()
        : OptionalInt.empty();
  }

  private void read(boolean complete, Consumer<LogChange> taker) throws IOException {
    try (Segment segment = Segment.open(disk, directory, generation.getAsInt())) {
      var scanner = new SegmentScanner(segment);
      while (position < segment.bytes()) {
        ByteBuffer sector = scanner.at(position, TornWriteDetection.BYTES);
        if (TornWriteDetection.isZero(sector, 0, FrameHeader.BYTES) || isSeal(sector)) {
          return;
        }
        if (!takeFrame(segment, scanner, sector, taker)) {
          if (complete) {
            throw new CorruptionException(
                segment.path(), position, "a frame is incomplete, although a later segment exists");
          }
          return; // The frame is still being written.
        }
      }
    }
  }

  private boolean isSeal(ByteBuffer sector) {
    return FrameHeader.isValid(identity, sector) && FrameHeader.decode(sector).isSeal();
  }

  private boolean takeFrame(
      Segment segment, SegmentScanner scanner, ByteBuffer sector, Consumer<LogChange> taker)
      throws IOException {
    if (!FrameHeader.isValid(identity, sector)) {
      return false;
    }
    FrameHeader header = FrameHeader.decode(sector);
    if (position + header.frameBytes() > segment.bytes()) {
      return false;
    }
    ByteBuffer frame = scanner.at(position, (int) header.frameBytes());
    if (!FrameReader.isWhole(header, frame)) {
      return false;
    }
    taker.accept(FrameBody.decode(FrameReader.body(header, frame)));
    position += header.frameBytes();
    return true;
  }

  private Path path(int number) {
    return directory.resolve(Segment.name(number));
  }
}
