package sys.storage.raft.engine.storage.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import sys.storage.raft.disk.CorruptionException;

/**
 * Reads the log after any kind of stop, and distinguishes a torn write from corruption.
 *
 * <p>Recovery relies on these guarantees:
 *
 * <ul>
 *   <li>A frame is written only after the previous frame is fsynced.
 *   <li>A segment is durably zero-filled before it gets its name.
 *   <li>A segment is ended by a seal, a frame of one sector, once the next segment's name is
 *       durable. The next segment gets its first frame only after the seal is fsynced.
 *   <li>A sector is written completely or not at all. Frames share no sectors, so no write touches
 *       an older frame.
 *   <li>No complete frame has a zero sector ({@link TornWriteDetection}).
 * </ul>
 *
 * <p>Only the last frame can therefore be unconfirmed, and these rules follow:
 *
 * <ol>
 *   <li>A frame that is followed by a valid frame was fsynced. Damage to it is corruption.
 *   <li>A header lies in one sector, so it is never torn: it is valid, all zero, or corrupt. If a
 *       header could span two sectors and half of it were zero, recovery could not tell whether the
 *       missing half or a flipped bit had broken its checksum.
 *   <li>If the header is valid but the body is not, the header's length identifies the frame's
 *       sectors. If one of them is all zero, the frame is torn and was never acknowledged, so it is
 *       truncated. Otherwise all sectors reached the disk, and the write may have been fsynced and
 *       acknowledged. That is corruption, because truncating the frame would lose the write
 *       silently.
 *   <li>A zero header means that nothing was written, or that the first sector of a torn frame is
 *       missing. Both end the log. If data follows the header, or a frame is torn, the log
 *       continues in a new segment and a seal hides the remains. The remains are not zeroed. If the
 *       fsync of the zeros failed, the next process would read zeros from the page cache, but the
 *       remains would reappear after a power loss.
 *   <li>A lost or truncated file is corruption. The signs are a seal without a next segment, a
 *       frame in a segment whose predecessor has no seal, or a file size that differs from the size
 *       in its frames.
 *   <li>Everything else is corruption.
 * </ol>
 *
 * <p>Like any log of this kind, recovery cannot detect a disk that confirms an fsync and still
 * loses the sector. If a whole fsynced sector of the last frame turns into zeros, it looks like a
 * torn write.
 */
final class LogRecovery {

  private final Path directory;
  private final UUID identity;
  private final List<Segment> segments;
  private Optional<LogContents> contents = Optional.empty();
  private long nextSequence;
  private long lastFrame;

  /**
   * @param segments all of them, oldest first
   */
  LogRecovery(Path directory, UUID identity, List<Segment> segments) {
    this.directory = directory;
    this.identity = identity;
    this.segments = segments;
  }

  /**
   * @param nextSequence sequence number of the next frame
   * @param lastFrame position of the last frame of the last segment; {@code end.position} when that
   *     segment is empty
   * @param end the end of the last segment
   * @param endBefore the end of the previous segment, if the last one is empty. The previous
   *     segment must then be sealed before the last one is written to. An existing seal is
   *     rewritten, because it may not be durable
   */
  record Recovered(
      LogContents contents,
      long nextSequence,
      long lastFrame,
      SegmentEnd end,
      Optional<SegmentEnd> endBefore) {}

  /**
   * @param position where the next frame, or the seal, goes
   * @param kind what lies there
   */
  record SegmentEnd(long position, Kind kind) {
    enum Kind {
      /** Zeros. */
      OPEN,
      /** The remains of a frame whose write was interrupted by a crash. */
      TORN,
      SEALED
    }
  }

  /**
   * @throws CorruptionException when the log is damaged
   */
  Recovered run() throws IOException {
    Optional<SegmentEnd> before = Optional.empty();
    SegmentEnd end = readFrames(segments.getFirst());
    for (int i = 1; i < segments.size(); i++) {
      before = Optional.of(end);
      if (end.kind() == SegmentEnd.Kind.SEALED) {
        end = readFrames(segments.get(i));
      } else {
        requireUnwritten(i, end);
        end = new SegmentEnd(0, SegmentEnd.Kind.OPEN);
      }
    }
    Segment last = segments.getLast();
    if (contents.isEmpty()) {
      throw new CorruptionException(last.path(), 0, "the log contains no frames");
    }
    if (end.kind() == SegmentEnd.Kind.SEALED) {
      throw missing(last.generation() + 1);
    }
    boolean empty = end.position() == 0;
    return new Recovered(
        contents.get(),
        nextSequence,
        empty ? 0 : lastFrame,
        end,
        empty ? before : Optional.empty());
  }

  private CorruptionException missing(int generation) {
    return new CorruptionException(
        directory.resolve(Segment.name(generation)), 0, "the segment is missing");
  }

  /**
   * Checks a segment whose predecessor has no seal. That is valid only after an interrupted switch
   * to a new segment, so this segment must be the last one, and must be empty.
   */
  private void requireUnwritten(int number, SegmentEnd before) throws IOException {
    Segment segment = segments.get(number);
    boolean last = number == segments.size() - 1;
    if (!last || new SegmentScanner(segment).findEndOfData(0).isPresent()) {
      throw new CorruptionException(
          segments.get(number - 1).path(),
          before.position(),
          "there is neither a complete frame nor a seal at this position, although a later"
              + " segment contains frames");
    }
  }

  /** Applies the frames of the segment, and returns how the segment ends. */
  private SegmentEnd readFrames(Segment segment) throws IOException {
    var scanner = new SegmentScanner(segment);
    if (segment.bytes() < 2 * TornWriteDetection.BYTES
        || segment.bytes() % TornWriteDetection.BYTES != 0) {
      throw new CorruptionException(
          segment.path(),
          segment.bytes(),
          "the file size is not a valid segment size: the file was truncated");
    }
    long position = 0;
    while (position < segment.bytes()) {
      ByteBuffer sector = scanner.at(position, TornWriteDetection.BYTES);
      if (TornWriteDetection.isZero(sector, 0, FrameHeader.BYTES)) {
        refuseFrameBehind(segment, scanner, position);
        boolean clean = scanner.findEndOfData(position).isEmpty();
        return new SegmentEnd(position, clean ? SegmentEnd.Kind.OPEN : SegmentEnd.Kind.TORN);
      }
      FrameHeader header = header(segment, position, sector);
      ByteBuffer frame = scanner.at(position, (int) header.frameBytes());
      if (!FrameReader.isWhole(header, frame)) {
        refuseUnlessTorn(segment, scanner, position, frame);
        return new SegmentEnd(position, SegmentEnd.Kind.TORN);
      }
      if (header.isSeal()) {
        nextSequence++;
        return new SegmentEnd(position, SegmentEnd.Kind.SEALED);
      }
      take(segment, position, header, frame);
      position += header.frameBytes();
    }
    throw new CorruptionException(segment.path(), position, "the segment has no seal");
  }

  private FrameHeader header(Segment segment, long position, ByteBuffer sector)
      throws CorruptionException {
    if (!FrameHeader.isValid(identity, sector)) {
      throw new CorruptionException(
          segment.path(), position, "the checksum of a frame's header is wrong");
    }
    FrameHeader header = FrameHeader.decode(sector);
    if (header.generation() != segment.generation()) {
      throw new CorruptionException(
          segment.path(), position, "a frame belongs to segment " + header.generation());
    }
    if (header.segmentBytes() != segment.bytes()) {
      throw new CorruptionException(
          segment.path(),
          position,
          "the file has %d bytes, but a frame header records %d"
              .formatted(segment.bytes(), header.segmentBytes()));
    }
    if (contents.isPresent() && header.sequence() != nextSequence) {
      throw new CorruptionException(
          segment.path(),
          position,
          "found frame %d where frame %d was expected".formatted(header.sequence(), nextSequence));
    }
    if (position + header.frameBytes() > segment.bytes()) {
      throw new CorruptionException(
          segment.path(), position, "a frame is longer than the rest of its segment");
    }
    return header;
  }

  /** Throws unless the frame is torn. {@link #run} checks that no later segment holds frames. */
  private static void refuseUnlessTorn(
      Segment segment, SegmentScanner scanner, long position, ByteBuffer frame) throws IOException {
    if (!TornWriteDetection.anyZero(frame)) {
      throw new CorruptionException(
          segment.path(), position, "the checksum of a completely written frame is wrong");
    }
    long behind = position + frame.limit();
    if (scanner.findEndOfData(behind).isPresent()) {
      throw new CorruptionException(
          segment.path(), position, "the checksum of a frame is wrong, and data follows it");
    }
  }

  private void refuseFrameBehind(Segment segment, SegmentScanner scanner, long position)
      throws IOException {
    OptionalLong behind = scanner.findHeader(identity, position);
    if (behind.isPresent()) {
      throw new CorruptionException(
          segment.path(),
          position,
          "zero bytes precede a valid frame at byte " + behind.getAsLong());
    }
  }

  private void take(Segment segment, long position, FrameHeader header, ByteBuffer frame)
      throws CorruptionException {
    try {
      ByteBuffer body = FrameReader.body(header, frame);
      LogChange change = FrameBody.decode(body);
      LogContents log = contents.orElseGet(() -> new LogContents(FrameBody.lastIndexBefore(body)));
      if (FrameBody.lastIndexBefore(body) != log.lastIndex()) {
        throw new IllegalArgumentException(
            "the frame was written after entry %d, but follows entry %d in the log"
                .formatted(FrameBody.lastIndexBefore(body), log.lastIndex()));
      }
      if (contents.isEmpty() && change.hardState().isEmpty()) {
        throw new IllegalArgumentException("the oldest frame has no hard state");
      }
      log.check(change);
      log.apply(change, new FrameIndex.Location(segment.generation(), position));
      contents = Optional.of(log);
      nextSequence = header.sequence() + 1;
      lastFrame = position;
    } catch (RuntimeException malformed) {
      throw new CorruptionException(
          segment.path(), position, "a frame is malformed: " + malformed.getMessage());
    }
  }
}
