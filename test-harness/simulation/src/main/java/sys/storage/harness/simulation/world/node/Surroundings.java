package sys.storage.harness.simulation.world.node;

import java.util.Optional;
import sys.storage.harness.simulation.world.timeline.Timeline;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.message.Message;

/** The simulated environment that a process depends on. */
public interface Surroundings {

  Timeline timeline();

  Probe probe();

  NodeOptions options();

  void send(Message message);

  /** Sends a packet between two machines. The packet may arrive never, once or twice. */
  void carry(String from, String to, Runnable arrival);

  /** The running process of a member, if there is one. */
  Optional<SimulatedProcess> process(MemberId member);

  /** Whether clients of this run hold leases. */
  boolean hasLeases();

  /** Whether there is a connection between two members. */
  boolean connects(MemberId from, MemberId to);

  /** Whether the bandwidth of any link is limited. */
  boolean hasSlowLink();
}
