package sys.storage.raft.engine.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import sys.storage.harness.disk.MemoryDisk;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.HardState;
import sys.storage.raft.disk.CorruptionException;

final class LogTailTest {

  private static final Path DIRECTORY = Path.of("/data/log");
  private static final UUID IDENTITY = new UUID(11, 22);

  private final MemoryDisk disk = new MemoryDisk();
  private final LogTail tail = new LogTail(disk, DIRECTORY, IDENTITY);
  private final List<LogChange> seen = new ArrayList<>();

  @Test
  void entriesAreSeenOnceAndInOrderAcrossSegments() throws IOException {
    tail.poll(seen::add);
    assertThat(seen).isEmpty();
    DurableLog log = create();
    var written = new ArrayList<Entry>();
    for (int i = 0; i < 12; i++) {
      List<Entry> more = entries(1 + 2L * i, 2, 700);
      written.addAll(more);
      log.write(List.of(LogChange.appending(more)));
      tail.poll(seen::add);
      tail.poll(seen::add);
    }
    assertThat(disk.files(path -> path.toString().contains("segment"))).hasSizeGreaterThan(2);
    assertThat(seen.stream().flatMap(change -> change.entries().stream())).isEqualTo(written);
    var late = new ArrayList<LogChange>();
    new LogTail(disk, DIRECTORY, IDENTITY).poll(late::add);
    assertThat(late).isEqualTo(seen);
  }

  @Test
  void everyVoteIsSeen() throws IOException {
    DurableLog log = create();
    log.write(List.of(LogChange.NONE.with(hardState(3))));
    log.write(List.of(LogChange.NONE.with(hardState(4))));
    tail.poll(seen::add);
    assertThat(seen.stream().flatMap(change -> change.hardState().stream()))
        .containsExactly(HardState.INITIAL, hardState(3), hardState(4));
  }

  @Test
  void aFrameThatIsBeingWrittenIsSeenWhenItIsWhole() throws IOException {
    DurableLog log = create();
    tail.poll(seen::add);
    seen.clear();
    List<Entry> more = entries(1, 1, 900);
    log.write(List.of(LogChange.appending(more)));
    flipABitInTheBodyOfTheSecondFrame();
    tail.poll(seen::add);
    assertThat(seen).isEmpty();
    flipABitInTheBodyOfTheSecondFrame();
    tail.poll(seen::add);
    assertThat(seen).containsExactly(LogChange.appending(more));
  }

  @Test
  void aDamagedFrameThatASegmentFollowsIsReported() throws IOException {
    DurableLog log = create();
    for (int i = 0; i < 12; i++) {
      log.write(List.of(LogChange.appending(entries(1 + i, 1, 1400))));
    }
    flipABitInTheBodyOfTheSecondFrame();
    assertThatThrownBy(() -> tail.poll(seen::add))
        .isInstanceOf(CorruptionException.class)
        .hasMessageContaining("although a later segment exists");
  }

  private DurableLog create() throws IOException {
    return DurableLog.create(
        disk, DIRECTORY, IDENTITY, 8 << 10, Runnable::run, LogChange.NONE.with(HardState.INITIAL));
  }

  private static List<Entry> entries(long from, int count, int payloadBytes) {
    byte[] payload = new byte[payloadBytes];
    new Random(from).nextBytes(payload);
    return LongStream.range(from, from + count)
        .mapToObj(index -> Entry.create(index, 1, 0, Entry.Kind.COMMAND, payload))
        .toList();
  }

  private static HardState hardState(long term) {
    return new HardState(term, Optional.of(new MemberId("demo-1", new UUID(term, 2))), term);
  }

  private void flipABitInTheBodyOfTheSecondFrame() throws IOException {
    disk.content(DIRECTORY.resolve(Segment.name(1)))[TornWriteDetection.BYTES + 600] ^= 1;
  }
}
