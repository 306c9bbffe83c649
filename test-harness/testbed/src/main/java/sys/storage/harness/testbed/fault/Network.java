package sys.storage.harness.testbed.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import sys.storage.harness.patience.Patience;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.FaultReport;
import sys.storage.raft.client.admin.FaultRule;
import sys.storage.raft.client.admin.FaultRule.Direction;
import sys.storage.raft.client.admin.FaultRule.MessageKind;

/**
 * Injects faults into the links between the members of a cluster. Partitions, delays and healing
 * are verified before the call returns: a probe message is sent in each direction, and counted at
 * both ends.
 *
 * <p>A call throws {@link FaultFailed} if a member refuses, a member does not respond, or the
 * effect is not observed. Not thread-safe.
 */
public final class Network {

  /** All partition rules share this token, so that a new partition replaces the old one. */
  private static final String TOKEN = "network";

  private static final String ENTRIES_TOKEN = "entries";
  private static final String DELAY_TOKEN = "delay";
  private static final Duration PROBE_LIMIT = Duration.ofSeconds(5);
  private static final long LOOK_AGAIN_MILLIS = 5;

  private final FaultyNodes nodes;

  public Network(Members members) {
    this.nodes = new FaultyNodes(members);
  }

  /**
   * Blocks all links between two sides, in both directions and at both ends. Links within a side,
   * and links to members on neither side, stay open.
   */
  public void partition(Collection<String> left, Collection<String> right, Duration ttl) {
    requireSides(left, right);
    left.forEach(name -> dropAt(name, right, ttl));
    right.forEach(name -> dropAt(name, left, ttl));
    requireCut(left, right);
  }

  private void requireSides(Collection<String> left, Collection<String> right) {
    if (left.isEmpty() || right.isEmpty()) {
      throw new FaultFailed("a side is empty: name at least one member on each");
    }
    Set<String> both = new LinkedHashSet<>(left);
    both.retainAll(right);
    if (!both.isEmpty()) {
      throw new FaultFailed("%s is on both sides".formatted(both));
    }
    nodes.named(Stream.concat(left.stream(), right.stream()).toList());
  }

  /**
   * Makes one member drop all messages to and from the peers. The peers need not exist yet. Once
   * they do, {@link #requireCut} can verify the effect.
   */
  public void dropAt(String name, Collection<String> peers, Duration ttl) {
    nodes.named(name).inject(TOKEN, ttl, bothWays(peers));
  }

  private static List<FaultRule> bothWays(Collection<String> peers) {
    return peers.stream()
        .flatMap(peer -> Stream.of(Direction.values()).map(way -> FaultRule.drop(way, peer)))
        .toList();
  }

  /** Verifies that no message passes between the two sides, in either direction. */
  public void requireCut(Collection<String> left, Collection<String> right) {
    UUID clusterId = nodes.clusterId();
    List<FaultyNode> here = nodes.named(left);
    List<FaultyNode> there = nodes.named(right);
    for (FaultyNode a : here) {
      for (FaultyNode b : there) {
        requireLost(clusterId, a, b);
        requireLost(clusterId, b, a);
      }
    }
  }

  /** Drops all messages that one member sends to the others. The member still receives theirs. */
  public void silence(String from, Collection<String> to, Duration ttl) {
    nodes
        .named(from)
        .inject(TOKEN, ttl, to.stream().map(peer -> FaultRule.drop(Direction.SEND, peer)).toList());
    UUID clusterId = nodes.clusterId();
    FaultyNode mute = nodes.named(from);
    for (FaultyNode other : nodes.named(to)) {
      requireLost(clusterId, mute, other);
      requireOpen(clusterId, other, mute);
    }
  }

  /** Verifies that either the sender or the receiver drops a probe. */
  private void requireLost(UUID clusterId, FaultyNode from, FaultyNode to) {
    long heardBefore = to.probesHeardFrom(from.name());
    long lostBefore = lost(from.report(), Direction.SEND, to.name());
    long lostThereBefore = lost(to.report(), Direction.RECEIVE, from.name());
    FaultReport after = from.probe(clusterId, to.member());
    if (lost(after, Direction.SEND, to.name()) == lostBefore) {
      // The sender did not drop the probe, so the receiver must.
      await(
          "%s is not cut off from %s: a probe message was not dropped"
              .formatted(to.name(), from.name()),
          () ->
              to.probesHeardFrom(from.name()) > heardBefore
                  || lost(to.report(), Direction.RECEIVE, from.name()) > lostThereBefore);
    }
    if (to.probesHeardFrom(from.name()) > heardBefore) {
      throw new FaultFailed(
          "%s is not cut off from %s: it received a probe message"
              .formatted(to.name(), from.name()));
    }
  }

  private static long lost(FaultReport report, Direction direction, String peer) {
    return drops(report, direction, peer).mapToLong(FaultReport.Rule::hits).sum();
  }

  private static Stream<FaultReport.Rule> drops(
      FaultReport report, Direction direction, String peer) {
    return report.rules().stream()
        .filter(rule ->
            rule.rule().kind() == FaultRule.Kind.DROP
                && rule.rule().direction().filter(direction::equals).isPresent()
                && rule.rule().peer().map(peer::equals).orElse(true));
  }

  private static boolean isCut(FaultyNode a, FaultyNode b) {
    return drops(a.report(), Direction.SEND, b.name()).findAny().isPresent()
        || drops(b.report(), Direction.SEND, a.name()).findAny().isPresent();
  }

  /** Drops the messages with entries or snapshots that one member sends. Heartbeats still pass. */
  public void dropEntries(String from, Collection<String> to, Duration ttl) {
    nodes
        .named(from)
        .inject(
            ENTRIES_TOKEN,
            ttl,
            to.stream()
                .map(peer ->
                    FaultRule.drop(Direction.SEND, peer)
                        .only(MessageKind.APPEND_REQUEST, MessageKind.SNAPSHOT_CHUNK))
                .toList());
  }

  /**
   * Delays every message to and from a member, and verifies the delay with probes. Links that are
   * already cut are not probed, because no message would arrive.
   */
  public void delay(String name, Duration delay, Duration ttl) {
    FaultyNode slow = nodes.named(name);
    int millis = (int) delay.toMillis();
    List<FaultyNode> others =
        nodes.all().stream().filter(node -> !node.name().equals(name)).toList();
    slow.inject(
        DELAY_TOKEN,
        ttl,
        others.stream()
            .flatMap(other ->
                Stream.of(Direction.values())
                    .map(way -> FaultRule.delay(way, other.name(), millis)))
            .toList());
    UUID clusterId = nodes.clusterId();
    for (FaultyNode other : others) {
      if (!isCut(slow, other)) {
        requireDelay(clusterId, slow, other, delay);
        requireDelay(clusterId, other, slow, delay);
      }
    }
  }

  private void requireDelay(UUID clusterId, FaultyNode from, FaultyNode to, Duration delay) {
    long before = to.probesHeardFrom(from.name());
    long startNanos = System.nanoTime();
    from.probe(clusterId, to.member());
    await(
        "%s received no message from %s".formatted(to.name(), from.name()),
        () -> to.probesHeardFrom(from.name()) > before);
    Duration took = Duration.ofNanos(System.nanoTime() - startNanos);
    if (took.compareTo(delay) < 0) {
      throw new FaultFailed(
          "a message from %s to %s took only %d ms instead of %d"
              .formatted(from.name(), to.name(), took.toMillis(), delay.toMillis()));
    }
  }

  /** Adds a delay to each fsync of a member, and returns the measured duration of one fsync. */
  public Duration slowFsync(String name, Duration delay, Duration ttl) {
    FaultyNode node = nodes.named(name);
    node.inject("fsync", ttl, List.of(FaultRule.slowFsync((int) delay.toMillis())));
    Duration took = node.probeFsync();
    if (took.compareTo(delay) < 0) {
      throw new FaultFailed(
          "an fsync of %s took only %d ms instead of %d"
              .formatted(name, took.toMillis(), delay.toMillis()));
    }
    return took;
  }

  /** Injects custom rules without verifying their effect. */
  public void inject(String name, String token, List<FaultRule> rules, Duration ttl) {
    nodes.named(name).inject(token, ttl, rules);
  }

  /** Returns how many messages of a member the rules of {@link #dropEntries} have dropped. */
  public long entriesLost(String from) {
    return nodes.named(from).report().rules(ENTRIES_TOKEN).stream()
        .mapToLong(FaultReport.Rule::hits)
        .sum();
  }

  /**
   * Removes all faults from all members, and verifies that every link works again.
   *
   * @return the number of rules removed
   */
  public int heal() {
    int ended = endAll();
    UUID clusterId = nodes.clusterId();
    List<FaultyNode> all = nodes.all();
    for (FaultyNode from : all) {
      for (FaultyNode to : all) {
        if (!from.equals(to)) {
          requireOpen(clusterId, from, to);
        }
      }
    }
    return ended;
  }

  /**
   * Removes all faults from all members. Faster than {@link #heal}, because it does not verify the
   * links. If a member does not answer, the call still removes the faults of the others, and then
   * fails.
   */
  public int endAll() {
    int ended = 0;
    var failures = new ArrayList<String>();
    List<MemberView> members = nodes.observe();
    for (MemberView member : members) {
      try {
        FaultyNode node = nodes.of(member);
        ended += node.report().rules().size();
        node.removeAll();
      } catch (FaultFailed e) {
        failures.add(e.reason());
      }
    }
    if (!failures.isEmpty()) {
      if (failures.size() < members.size()) {
        failures.add("the other members have no faults left");
      }
      throw new FaultFailed(String.join("; ", failures));
    }
    return ended;
  }

  /** Probes until a probe arrives, because one may be lost while an idle link reconnects. */
  private void requireOpen(UUID clusterId, FaultyNode from, FaultyNode to) {
    long before = to.probesHeardFrom(from.name());
    await(
        "%s still receives no message from %s".formatted(to.name(), from.name()),
        () -> {
          from.probe(clusterId, to.member());
          return to.probesHeardFrom(from.name()) > before;
        });
  }

  /** Removes a member's faults. If the member does not respond, the faults expire by themselves. */
  public void release(String name) {
    try {
      nodes.named(name).removeAll();
    } catch (FaultFailed e) {
      // Either the member has stopped, which ended its faults, or the faults will expire.
    }
  }

  /** Returns a member's current identity, which changes when its disk is wiped. */
  public Member member(String name) {
    return nodes.named(name).member();
  }

  interface Look {
    boolean holds();
  }

  static void await(String otherwise, Look look) {
    Patience patience = Patience.of(PROBE_LIMIT);
    while (!look.holds()) {
      if (patience.isExhausted()) {
        throw new FaultFailed("%s within %s".formatted(otherwise, patience));
      }
      try {
        Thread.sleep(LOOK_AGAIN_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new FaultFailed("interrupted");
      }
    }
  }
}
