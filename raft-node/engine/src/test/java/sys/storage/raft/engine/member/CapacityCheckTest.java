package sys.storage.raft.engine.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import sys.storage.raft.core.Refusal;
import sys.storage.raft.engine.member.CapacityCheck.Resource;
import sys.storage.raft.engine.member.RetryableRefusal.Why;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.CommandCodec;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.standby.lineage.StandbyCodec;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.LoadPart;

class CapacityCheckTest {

  private static final Key KEY = Key.of("k".getBytes(UTF_8));
  private static final byte[] PUT =
      CommandCodec.encode(Command.of(new Operation.Put(KEY, Value.of(new byte[1_000]))));
  private static final byte[] DELETE = CommandCodec.encode(Command.of(new Operation.Delete(KEY)));

  private final CapacityCheck capacity = new CapacityCheck();

  @Test
  void anUnmeasuredCapacityIsUnlimited() {
    assertThat(refusal(PUT)).isEmpty();
  }

  @Test
  void anAdmittedWriteCountsUntilTheNextMeasurement() {
    capacity.measured(Resource.VOLUME, 2L * PUT.length, Why.OVERLOADED, () -> "wait");
    assertThat(refusal(PUT)).isEmpty();
    assertThat(refusal(PUT)).isEmpty();
    assertThat(refusal(PUT))
        .get()
        .returns(new RetryableRefusal(Why.OVERLOADED, "wait"), NodeBusyException::reason);

    capacity.measured(Resource.VOLUME, PUT.length, Why.OVERLOADED, () -> "wait");
    assertThat(refusal(PUT)).isEmpty();
  }

  @Test
  void onlyAdmittedWritesTakeRoomFromOtherClients() {
    var random = new SplittableRandom(1);
    capacity.ignoreRefusalsAbove(0);
    for (int round = 0; round < 200; round++) {
      long volume = random.nextInt(1, 20_000);
      long memory = random.nextInt(1, 20_000);
      capacity.measured(Resource.VOLUME, volume, Why.OVERLOADED, () -> "wait");
      capacity.measured(Resource.MEMORY, memory, Why.FULL, () -> "full");
      for (int write = 0; write < 20; write++) {
        Value value = Value.of(new byte[random.nextInt(1 << random.nextInt(1, 16))]);
        byte[] put = CommandCodec.encode(Command.of(new Operation.Put(KEY, value)));
        boolean fits = put.length <= Math.min(volume, memory);
        if (fits) {
          volume -= put.length;
          memory -= put.length;
        }

        assertThat(refusal(put).isEmpty()).isEqualTo(fits);
        assertThat(capacity.left(Resource.VOLUME)).isEqualTo((double) volume);
        assertThat(capacity.left(Resource.MEMORY)).isEqualTo((double) memory);
        assertThat(capacity.full().isPresent()).isEqualTo(memory == 0);
      }
    }
  }

  @Test
  void aWriteThatIsRefusedLaterGivesItsRoomBack() {
    capacity.measured(Resource.MEMORY, PUT.length, Why.FULL, () -> "full");
    var notLeader = new ProposalResult.Refused(new Refusal.NotLeader(Optional.empty()));

    var _ = capacity.admit(PUT, () -> completedFuture(notLeader));
    assertThat(capacity.left(Resource.MEMORY)).isEqualTo(PUT.length);
    var _ = capacity.admit(PUT, () -> failedFuture(new NodeBusyException(Why.OVERLOADED, "wait")));
    assertThat(capacity.left(Resource.MEMORY)).isEqualTo(PUT.length);

    var _ = capacity.admit(PUT, () -> completedFuture(new ProposalResult.Unknown("no answer")));
    assertThat(capacity.left(Resource.MEMORY)).as("it may have taken effect").isZero();
  }

  @Test
  void aLateRefusalAddsNothingToANewerMeasurement() {
    capacity.measured(Resource.MEMORY, PUT.length, Why.FULL, () -> "full");
    var result = new CompletableFuture<ProposalResult>();
    var _ = capacity.admit(PUT, () -> result);
    capacity.measured(Resource.MEMORY, 0, Why.FULL, () -> "full");

    result.completeExceptionally(new NodeBusyException(Why.OVERLOADED, "wait"));

    assertThat(capacity.left(Resource.MEMORY)).isZero();
  }

  @Test
  void deletionsPassAlways() {
    capacity.measured(Resource.VOLUME, 0, Why.FULL, () -> "full");

    assertThat(refusal(PUT)).isPresent();
    assertThat(refusal(DELETE)).isEmpty();
  }

  @Test
  void aPartOfThePrimarysSnapshotNeedsOnlyTheVolume() {
    byte[] part = StandbyCodec.encode(new LoadPart(new UUID(0, 1), 0, new byte[1_000]));
    capacity.measured(Resource.MEMORY, 0, Why.FULL, () -> "full");
    assertThat(refusal(part)).isEmpty();

    capacity.measured(Resource.VOLUME, 0, Why.FULL, () -> "full");
    assertThat(refusal(part)).isPresent();
  }

  @Test
  void eachResourceRefusesInItsOwnWords() {
    capacity.measured(Resource.VOLUME, 10_000, Why.FULL, () -> "the volume is full");
    capacity.measured(Resource.MEMORY, 0, Why.FULL, () -> "the memory is full");

    assertThat(refusal(PUT)).get().returns("the memory is full", Throwable::getMessage);
  }

  @Test
  void aMalformedCommandIsLeftToTheStateMachine() {
    capacity.measured(Resource.VOLUME, 0, Why.FULL, () -> "full");

    assertThat(refusal(new byte[] {99})).isEmpty();
  }

  @Test
  void theNextMeasurementTellsOfARefusal() {
    capacity.measured(Resource.VOLUME, 1, Why.OVERLOADED, () -> "wait");
    assertThat(refusal(PUT)).isPresent();

    assertThat(capacity.measured(Resource.VOLUME, 1, Why.OVERLOADED, () -> "wait")).isTrue();
    assertThat(capacity.measured(Resource.VOLUME, 1, Why.OVERLOADED, () -> "wait")).isFalse();
  }

  private Optional<NodeBusyException> refusal(byte[] command) {
    CompletableFuture<ProposalResult> result = capacity.admit(command, CompletableFuture::new);
    return result.isDone()
        ? Optional.of((NodeBusyException) result.exceptionNow())
        : Optional.empty();
  }
}
