package sys.storage.harness.simulation.world.node;

import java.util.Optional;
import sys.storage.harness.simulation.world.timeline.Timeline;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.message.Message;
import sys.storage.raft.engine.storage.directory.MemberLocation;

/**
 * The surroundings of a process started from a copy of a disk. No probe observes that process,
 * because its actions would be attributed to the original member.
 */
record OtherPlace(Surroundings original) implements Surroundings {

  static final MemberLocation PLACE = MemberLocation.of("elsewhere");

  @Override
  public Timeline timeline() {
    return original.timeline();
  }

  @Override
  public Probe probe() {
    return new Probe() {};
  }

  @Override
  public NodeOptions options() {
    return original.options();
  }

  @Override
  public void send(Message message) {}

  @Override
  public void carry(String from, String to, Runnable arrival) {}

  @Override
  public Optional<SimulatedProcess> process(MemberId member) {
    return Optional.empty();
  }

  @Override
  public boolean hasLeases() {
    return false;
  }

  @Override
  public boolean connects(MemberId from, MemberId to) {
    return false;
  }

  @Override
  public boolean hasSlowLink() {
    return false;
  }
}
