package sys.storage.harness.simulation.world.node;

import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.Reply;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.member.ProposalResult;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.storage.snapshot.TransferThrottle;

/** A running member, as clients and scripts of a run see it. */
public final class SimulatedMember {

  private final RaftMember member;
  private final RegisterMachine state;
  private final Onlooker onlooker;
  private final SimulatedStore store;

  SimulatedMember(
      RaftMember member, RegisterMachine state, Onlooker onlooker, SimulatedStore store) {
    this.member = member;
    this.state = state;
    this.onlooker = onlooker;
    this.store = store;
  }

  public UUID clusterId() {
    return member.clusterId();
  }

  public MemberId id() {
    return member.self();
  }

  /** The core's status after its last turn. */
  public CoreStatus status() {
    return onlooker.status().orElseThrow();
  }

  public RegisterMachine state() {
    return state;
  }

  /** Posts an event that has no reply. */
  public void post(Event event) {
    member.post(event);
  }

  /** Replicates and executes a command. */
  public void propose(byte[] payload, Consumer<ProposalResult> answer) {
    var _ =
        member
            .propose(payload)
            .thenAccept(result -> {
              if (result instanceof ProposalResult.Superseded(long index)) {
                onlooker.superseded(index);
              }
              answer.accept(result);
            });
  }

  /** Waits until {@link #state} may be read. */
  public void read(boolean lease, Consumer<Reply> answer) {
    var _ = member.read(lease).thenAccept(answer);
  }

  /** Takes clients' requests, whether this member leads or not. */
  public SimulatedStore store() {
    return store;
  }

  /** Sends a request to the core and passes its reply to {@code answer}. */
  public void request(LongFunction<Event> event, Consumer<Reply> answer) {
    var _ = member.request(event).thenAccept(answer);
  }

  /** Saves a snapshot now, without waiting for the interval. */
  public void saveSnapshot() {
    var _ = member.takeSnapshot(TransferThrottle.UNLIMITED);
  }

  /** Drops the entries that the newest snapshot covers, even if a peer needs them. */
  public void shortenLog() {
    member.post(new Event.LogTooLarge(status().snapshotIndex()));
  }
}
