package sys.storage.harness.simulation.runs.standby;

import java.nio.ByteBuffer;
import java.util.Optional;
import sys.storage.harness.simulation.runs.state.Replica;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.standby.StandbyStorage;

/** A real state machine that reports all that an entry has done. */
final class Machine implements AutoCloseable {

  private final Replica replica;
  private Optional<KeptWrites> kept = Optional.empty();

  Machine(HistoryLimits settings) {
    this.replica =
        new Replica(
            settings, StandbyStorage.inMemory(writes -> kept = Optional.of(KeptWrites.of(writes))));
  }

  Replica replica() {
    return replica;
  }

  KeyValueState state() {
    return replica.state();
  }

  Execution execute(Entry entry) {
    kept = Optional.empty();
    return result(replica.execute(entry));
  }

  /** The state as it is, without a reply. */
  Execution current() {
    return result(new byte[0]);
  }

  private Execution result(byte[] reply) {
    KeyValueState state = state();
    return new Execution(
        ByteBuffer.wrap(reply), state.hash().hash(), state.revision(), state.lineage(), kept);
  }

  @Override
  public void close() {
    replica.close();
  }
}
