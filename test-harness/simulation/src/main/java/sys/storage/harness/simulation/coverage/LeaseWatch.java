package sys.storage.harness.simulation.coverage;

import java.util.HashSet;
import java.util.Set;
import sys.storage.harness.simulation.world.node.LeaseCommand;

/** Counts rare events in the lives of client leases. */
final class LeaseWatch {

  private final RareWatch rare;
  private final Set<Long> granted = new HashSet<>();

  LeaseWatch(RareWatch rare) {
    this.rare = rare;
  }

  /** Called when a lease command is applied for the first time by any member. */
  void executed(LeaseCommand command, byte[] reply) {
    boolean done = LeaseCommand.isDone(reply);
    switch (command) {
      case LeaseCommand.Grant(long id, long _) ->
          rare.sawIf(done && !granted.add(id), Rare.CLIENT_LEASE_GRANTED_AGAIN);
      case LeaseCommand.Attach _ -> {}
      case LeaseCommand.Revoke(long _, boolean ranOut) ->
          rare.sawIf(done && ranOut, Rare.CLIENT_LEASE_RAN_OUT);
    }
  }
}
