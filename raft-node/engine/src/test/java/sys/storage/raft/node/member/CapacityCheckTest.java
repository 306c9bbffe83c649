package sys.storage.raft.node.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.junit.jupiter.api.Test;
import sys.storage.raft.node.member.CapacityCheck.Resource;
import sys.storage.raft.node.member.RetryableRefusal.Why;
import sys.storage.raft.node.state.command.Command;
import sys.storage.raft.node.state.command.CommandCodec;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.command.Operation;
import sys.storage.raft.node.state.command.Value;
import sys.storage.raft.node.state.lineage.StandbyCodec;
import sys.storage.raft.node.state.lineage.StandbyCommand.LoadPart;

class CapacityCheckTest {

  private static final Key KEY = Key.of("k".getBytes(UTF_8));
  private static final byte[] PUT =
      CommandCodec.encode(Command.of(new Operation.Put(KEY, Value.of(new byte[1_000]))));
  private static final byte[] DELETE = CommandCodec.encode(Command.of(new Operation.Delete(KEY)));

  private final CapacityCheck capacity = new CapacityCheck();

  @Test
  void anUnmeasuredCapacityIsUnlimited() {
    assertThat(capacity.refusal(PUT)).isEmpty();
  }

  @Test
  void anAdmittedWriteCountsUntilTheNextMeasurement() {
    capacity.measured(Resource.VOLUME, 2L * PUT.length, Why.OVERLOADED, () -> "wait");
    assertThat(capacity.refusal(PUT)).isEmpty();
    assertThat(capacity.refusal(PUT)).isEmpty();
    assertThat(capacity.refusal(PUT))
        .get()
        .returns(new RetryableRefusal(Why.OVERLOADED, "wait"), NodeBusyException::reason);

    capacity.measured(Resource.VOLUME, PUT.length, Why.OVERLOADED, () -> "wait");
    assertThat(capacity.refusal(PUT)).isEmpty();
  }

  @Test
  void deletionsPassAlways() {
    capacity.measured(Resource.VOLUME, 0, Why.FULL, () -> "full");

    assertThat(capacity.refusal(PUT)).isPresent();
    assertThat(capacity.refusal(DELETE)).isEmpty();
  }

  @Test
  void aPartOfThePrimarysSnapshotNeedsOnlyTheVolume() {
    byte[] part = StandbyCodec.encode(new LoadPart(new UUID(0, 1), 0, new byte[1_000]));
    capacity.measured(Resource.MEMORY, 0, Why.FULL, () -> "full");
    assertThat(capacity.refusal(part)).isEmpty();

    capacity.measured(Resource.VOLUME, 0, Why.FULL, () -> "full");
    assertThat(capacity.refusal(part)).isPresent();
  }

  @Test
  void eachResourceRefusesInItsOwnWords() {
    capacity.measured(Resource.VOLUME, 10_000, Why.FULL, () -> "the volume is full");
    capacity.measured(Resource.MEMORY, 0, Why.FULL, () -> "the memory is full");

    assertThat(capacity.refusal(PUT)).get().returns("the memory is full", Throwable::getMessage);
  }

  @Test
  void aMalformedCommandIsLeftToTheStateMachine() {
    capacity.measured(Resource.VOLUME, 0, Why.FULL, () -> "full");

    assertThat(capacity.refusal(new byte[] {99})).isEmpty();
  }

  @Test
  void theNextMeasurementTellsOfARefusal() {
    capacity.measured(Resource.VOLUME, 1, Why.OVERLOADED, () -> "wait");
    assertThat(capacity.refusal(PUT)).isPresent();

    assertThat(capacity.measured(Resource.VOLUME, 1, Why.OVERLOADED, () -> "wait")).isTrue();
    assertThat(capacity.measured(Resource.VOLUME, 1, Why.OVERLOADED, () -> "wait")).isFalse();
  }
}
