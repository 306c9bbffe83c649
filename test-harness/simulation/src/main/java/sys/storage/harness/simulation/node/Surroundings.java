package sys.storage.harness.simulation.node;

import sys.storage.harness.simulation.timeline.Timeline;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.message.Message;

/** The simulated environment that a process depends on. */
public interface Surroundings {

  Timeline timeline();

  Probe probe();

  NodeOptions options();

  void send(Message message);

  /** Whether clients of this run hold leases. */
  boolean hasLeases();

  /** Whether there is a connection between two members. */
  boolean connects(MemberId from, MemberId to);
}
