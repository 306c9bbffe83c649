package sys.storage.raft.engine.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.CommandCodec;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.settings.MemoryLimit;

final class MemoryMonitorTest {

  @AutoClose private final KeyValueState state = new KeyValueState(HistoryLimits.DEFAULTS);
  private final CapacityCheck capacity = new CapacityCheck();

  @ParameterizedTest
  @ValueSource(ints = {3_000, 20_000, 100_000, 333_333, 512 << 10, 700_000, 1 << 20})
  void aMemberThatRefusesAValueSaysThatItIsFull(int valueBytes) {
    var monitor = new MemoryMonitor("m", state, capacity, 40 << 20);
    int stored = 0;
    do {
      monitor.look();
    } while (write(put(stored++, valueBytes)));

    assertThat(capacity.full()).as("before the next measurement").isPresent();
    for (int look = 0; look < 2; look++) {
      monitor.look();
      assertThat(capacity.full()).isPresent();
    }
  }

  @RepeatedTest(30)
  void aClientThatWaitsForEachWriteIsRefusedOnlyByAFullStore(RepetitionInfo repetition) {
    var random = new SplittableRandom(repetition.getCurrentRepetition());
    int valueBytes = random.nextBoolean() ? 512 << 10 : random.nextInt(50_000, 1 << 20);
    int writesPerLook = random.nextInt(1, 40);
    int writesPerKey = random.nextInt(1, 4);
    var monitor = new MemoryMonitor("m", state, capacity, 40 << 20);
    int written = 0;
    do {
      if (written % writesPerLook == 0) {
        monitor.look();
      }
    } while (write(put(written++ / writesPerKey, valueBytes)));

    monitor.look();

    assertThat(capacity.full()).isPresent();
  }

  @Test
  void writesThatAreNotAppliedYetCannotOverfillTheMemory() {
    var monitor = new MemoryMonitor("m", state, capacity, 40 << 20);
    monitor.look();
    byte[] put = put(0, 1 << 20);
    long room = (long) capacity.left(CapacityCheck.Resource.MEMORY);

    long admitted = IntStream.range(0, 100).filter(_ -> admits(put)).count();

    assertThat(admitted).isEqualTo(room / put.length);
  }

  @Test
  void aFullStoreRefusesSmallerWritesToo() {
    var monitor = new MemoryMonitor("m", state, capacity, 40 << 20);
    monitor.look();
    for (int key = 0; state.memoryBytes() < MemoryLimit.fullAt(40 << 20) - (3 << 20); key++) {
      assertThat(write(put(key, 100_000))).isTrue();
    }
    assertThat(write(fourMebibytes())).isFalse();

    assertThat(write(put(0, 10))).as("before the next measurement").isFalse();
    monitor.look();
    assertThat(write(put(0, 10))).as("after it").isFalse();
  }

  @Test
  void aRefusalIsForgottenOnceItsValueWouldFit() {
    var monitor = new MemoryMonitor("m", state, capacity, 40 << 20);
    monitor.look();
    byte[] put = put(0, 1 << 20);
    while (admits(put)) {
      // These use up the room, as concurrent overwrites would, and store nothing.
    }

    monitor.look();

    assertThat(capacity.full()).isEmpty();
  }

  @Test
  void aValueThatATinyStoreCanNeverTakeDoesNotLockOutSmallerOnes() {
    var monitor = new MemoryMonitor("m", state, capacity, 18 << 20);
    monitor.look();
    assertThat(write(fourMebibytes())).isFalse();

    assertThat(capacity.full()).isEmpty();
    assertThat(write(put(0, 10))).as("before the next measurement").isTrue();
    monitor.look();
    assertThat(write(put(1, 10))).as("after it").isTrue();
  }

  @Test
  void anOversizedWriteDoesNotHideThatTheStoreIsFull() {
    var monitor = new MemoryMonitor("m", state, capacity, 24 << 20);
    int stored = 0;
    do {
      monitor.look();
    } while (write(put(stored++, 1 << 20)));
    assertThat(write(fourMebibytes())).isFalse();

    monitor.look();

    assertThat(capacity.full()).isPresent();
  }

  private static byte[] fourMebibytes() {
    var large = new Operation.Put(Key.of(new byte[] {1}), Value.of(new byte[1 << 20]));
    return CommandCodec.encode(
        new Command(Optional.empty(), List.of(), List.of(large, large, large, large)));
  }

  private static byte[] put(int number, int valueBytes) {
    Key key = Key.of(("k" + number).getBytes(UTF_8));
    return CommandCodec.encode(Command.of(new Operation.Put(key, Value.of(new byte[valueBytes]))));
  }

  private boolean admits(byte[] command) {
    return !capacity.admit(command, CompletableFuture::new).isCompletedExceptionally();
  }

  private boolean write(byte[] command) {
    var result = new CompletableFuture<ProposalResult>();
    boolean admitted = !capacity.admit(command, () -> result).isCompletedExceptionally();
    if (admitted) {
      long index = state.appliedIndex() + 1;
      var _ = state.apply(List.of(Entry.create(index, 1, index, Entry.Kind.COMMAND, command)));
      result.complete(new ProposalResult.Applied(index, new byte[0]));
    }
    return admitted;
  }
}
