package sys.storage.harness.simulation.script;

import java.util.List;
import sys.storage.harness.simulation.world.network.NetworkOptions;

/** Steps that affect network links, regardless of the kind of message. */
public sealed interface NetworkStep extends Step {

  /** Drops all messages in this direction, including those in flight. */
  record Cut(String from, String to) implements NetworkStep {}

  /** Holds all messages in this direction. */
  record Clog(String from, String to) implements NetworkStep {}

  /** Limits the bandwidth in this direction, until the link is healed. */
  record Bandwidth(String from, String to, int bytesPerSecond) implements NetworkStep {}

  /** Reopens one direction of a link and delivers its held messages. */
  record HealOne(String from, String to) implements NetworkStep {}

  /** Reopens all links and delivers their held messages. */
  record Heal() implements NetworkStep {}

  /** Nothing passes between these groups of machines. */
  record Partition(List<List<String>> groups) implements NetworkStep {
    public Partition {
      groups = groups.stream().map(List::copyOf).toList();
    }
  }

  /** Nothing passes between this machine and the others. */
  record Isolate(String node) implements NetworkStep {}

  /** Sets the loss, duplication and delay on links that are not cut. */
  record Quality(NetworkOptions options) implements NetworkStep {}
}
