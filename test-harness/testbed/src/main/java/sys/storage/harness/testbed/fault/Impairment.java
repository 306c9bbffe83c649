package sys.storage.harness.testbed.fault;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.raft.client.admin.FaultReport;
import sys.storage.raft.client.admin.FaultRule;
import sys.storage.raft.client.admin.FaultRule.Direction;
import sys.storage.raft.client.admin.FaultRule.Kind;

/**
 * Degrades a member's links without cutting them: messages are lost, duplicated, delayed or
 * reordered. Each call returns once a message has been affected, and throws {@link FaultFailed} if
 * none is. Not thread-safe.
 */
public final class Impairment {

  private static final String TOKEN = "impairment";

  private final FaultyNodes nodes;

  public Impairment(Members members) {
    this.nodes = new FaultyNodes(members);
  }

  /**
   * Drops messages in both directions.
   *
   * @param percent the share of affected messages, 1 to 100
   */
  public void lose(String name, Collection<String> peers, int percent, Duration ttl) {
    make(name, peers, Kind.DROP, OptionalInt.empty(), percent, ttl);
  }

  /**
   * Duplicates messages in both directions.
   *
   * @param percent the share of affected messages, 1 to 100
   */
  public void duplicate(String name, Collection<String> peers, int percent, Duration ttl) {
    make(name, peers, Kind.DUPLICATE, OptionalInt.empty(), percent, ttl);
  }

  /**
   * Reorders messages in both directions.
   *
   * @param millis the maximum delay of a message, 1 to 60000
   * @param percent the share of affected messages, 1 to 100
   */
  public void reorder(
      String name, Collection<String> peers, int millis, int percent, Duration ttl) {
    make(name, peers, Kind.REORDER, OptionalInt.of(millis), percent, ttl);
  }

  /**
   * Delays messages in both directions.
   *
   * @param millis the delay of every message, 1 to 60000
   */
  public void delay(String name, Collection<String> peers, int millis, Duration ttl) {
    make(name, peers, Kind.DELAY, OptionalInt.of(millis), 100, ttl);
  }

  private void make(
      String name,
      Collection<String> peers,
      Kind kind,
      OptionalInt millis,
      int percent,
      Duration ttl) {
    FaultyNode node = nodes.named(name);
    List<FaultRule> rules =
        peers.stream()
            .flatMap(peer ->
                Stream.of(Direction.values())
                    .map(way -> FaultRule.ofMessages(kind, way, peer, millis)))
            .map(rule -> percent == 100 ? rule : rule.forPercent(percent))
            .toList();
    node.inject(TOKEN, ttl, rules);
    Network.await(
        "no message of %s was affected by %s".formatted(name, kind),
        () -> node.report().rules(TOKEN).stream().mapToLong(FaultReport.Rule::hits).sum() > 0);
  }
}
