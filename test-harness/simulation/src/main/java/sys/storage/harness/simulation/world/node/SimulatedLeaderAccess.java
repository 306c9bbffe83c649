package sys.storage.harness.simulation.world.node;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.store.LeaderAccess;

/** A process's links to the peer ports of other members. */
final class SimulatedLeaderAccess implements LeaderAccess {

  private record Destination(UUID clusterId, MemberId member, long term) {}

  private final String name;
  private final Life life;
  private final Surroundings surroundings;
  private final Draws draws;
  private final Map<Destination, SimulatedLink> links = new HashMap<>();

  SimulatedLeaderAccess(String name, Life life, Surroundings surroundings, Draws draws) {
    this.name = name;
    this.life = life;
    this.surroundings = surroundings;
    this.draws = draws;
  }

  @Override
  public Optional<LeaderAccess.Link> to(UUID clusterId, MemberId leader, long term) {
    var destination = new Destination(clusterId, leader, term);
    SimulatedLink link = links.get(destination);
    if (link == null || link.isBroken()) {
      link = new SimulatedLink(name, life, leader, surroundings, draws);
      links.put(destination, link);
      link.open(clusterId);
    }
    return link.isOpen() ? Optional.of(link) : Optional.empty();
  }
}
