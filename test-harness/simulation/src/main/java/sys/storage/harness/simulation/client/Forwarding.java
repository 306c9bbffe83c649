package sys.storage.harness.simulation.client;

import java.util.Optional;
import java.util.function.Consumer;
import sys.storage.harness.simulation.cluster.SimulatedCluster;
import sys.storage.harness.simulation.node.SimulatedMember;
import sys.storage.harness.simulation.node.SimulatedProcess;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.node.member.ProposalResult;

/**
 * Forwards a command from a follower to its leader, as the server's {@code LeaderLink} does. The
 * response can overtake the leader's Raft messages, and tells the follower of a committed entry.
 */
final class Forwarding {

  private final SimulatedCluster cluster;

  Forwarding(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Proposes a command at the leader that the member knows, or else at the member itself. */
  void propose(SimulatedMember member, byte[] command, Consumer<ProposalResult> answer) {
    Optional<MemberId> other = member.status().leader().filter(id -> !id.equals(member.id()));
    if (other.isEmpty()) {
      member.propose(command, answer);
      return;
    }
    Optional<SimulatedProcess> sender = process(member.id());
    send(
        member.id(),
        other.get(),
        leader ->
            leader.propose(
                command, result -> respond(leader, member.id(), sender, result, answer)));
  }

  private void respond(
      SimulatedMember leader,
      MemberId to,
      Optional<SimulatedProcess> sender,
      ProposalResult result,
      Consumer<ProposalResult> answer) {
    long term = leader.status().term();
    send(
        leader.id(),
        to,
        follower -> {
          // A restart closes the connection on which the response would arrive.
          if (process(to).equals(sender)) {
            if (result instanceof ProposalResult.Applied(long index, byte[] _)) {
              follower.post(new Event.KnownCommitted(index, term));
            }
            answer.accept(result);
          }
        });
  }

  private Optional<SimulatedProcess> process(MemberId member) {
    return cluster.machine(member.name()).process();
  }

  private void send(MemberId from, MemberId to, Consumer<SimulatedMember> arrival) {
    cluster
        .network()
        .carry(from.name(), to.name(), () -> cluster.machine(to.name()).serve(arrival));
  }
}
