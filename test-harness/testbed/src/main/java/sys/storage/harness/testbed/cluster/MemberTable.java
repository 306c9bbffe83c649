package sys.storage.harness.testbed.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.harness.testbed.terminal.Ink;
import sys.storage.harness.testbed.terminal.Table;
import sys.storage.harness.testbed.terminal.Table.Cell;
import sys.storage.harness.testbed.terminal.Terminal;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.ConfigurationView;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.api.RaftClusterStatus;

/**
 * Renders the members of a cluster as a table that fits 80 columns. During a joint change, the
 * table shows which members vote in the old configuration and which in the new one.
 */
public final class MemberTable {

  private static final String UNKNOWN = "-";

  private MemberTable() {}

  /** Returns a headline with the state of the cluster, followed by a row for each member. */
  public static List<String> render(
      Terminal terminal, String cluster, RaftClusterStatus status, List<MemberView> members) {
    var lines = new ArrayList<String>();
    lines.add(headline(terminal, cluster, status));
    if (members.isEmpty()) {
      lines.add("  no pods yet");
      return lines;
    }
    var table =
        new Table().head("MEMBER", "ROLE", "VOTES", ">TERM", ">COMMIT", ">LAG", ">MEMORY", "POD");
    Optional<ConfigurationView> configuration = configuration(members);
    members.forEach(member -> row(table, member, configuration));
    lines.addAll(table.render(terminal, "  "));
    configuration
        .filter(MemberTable::isJoint)
        .map(_ -> "  old and new voters decide together: it takes a majority of each")
        .ifPresent(lines::add);
    return lines;
  }

  /** Returns the latest configuration that any member uses. */
  private static Optional<ConfigurationView> configuration(List<MemberView> members) {
    return members.stream()
        .<ConfigurationView>mapMulti((member, known) -> {
          if (member.node() instanceof Answer.Ok<NodeStatus>(NodeStatus node)) {
            known.accept(node.configuration());
          }
        })
        .max(Comparator.comparingLong(ConfigurationView::index));
  }

  private static boolean isJoint(ConfigurationView configuration) {
    return !configuration.outgoing().isEmpty();
  }

  private static String votes(Member member, ConfigurationView configuration) {
    boolean voter = configuration.voters().contains(member);
    if (isJoint(configuration)) {
      boolean outgoing = configuration.outgoing().contains(member);
      if (voter || outgoing) {
        return voter && outgoing ? "old, new" : voter ? "new" : "old";
      }
    }
    return voter ? "yes" : configuration.learners().contains(member) ? "learns" : "no";
  }

  private static String headline(Terminal terminal, String cluster, RaftClusterStatus status) {
    Ink ink =
        switch (status.phase()) {
          case READY -> Ink.GOOD;
          case PENDING, RECONFIGURING, DEGRADED, HIBERNATED -> Ink.WARN;
          case QUORUM_LOST -> Ink.BAD;
        };
    String step =
        status.currentReconfigStep().text().isEmpty()
            ? ""
            : "  step " + status.currentReconfigStep().text();
    return "%s  %s  %d/%d ready%s  configuration %d  tolerates %d"
        .formatted(
            terminal.paint(Ink.STRONG, cluster),
            terminal.paint(ink, word(status)),
            status.readyReplicas(),
            status.replicas(),
            step,
            status.configurationIndex(),
            status.failureTolerance());
  }

  /** The phase, as kubectl shows it. */
  static String word(RaftClusterStatus status) {
    return switch (status.phase()) {
      case PENDING -> "Pending";
      case READY -> "Ready";
      case RECONFIGURING -> "Reconfiguring";
      case DEGRADED -> "Degraded";
      case QUORUM_LOST -> "QuorumLost";
      case HIBERNATED -> "Hibernated";
    };
  }

  private static void row(
      Table table, MemberView member, Optional<ConfigurationView> configuration) {
    Cell pod = member.ready() ? Cell.of(Ink.GOOD, "ready") : Cell.of(Ink.WARN, member.podPhase());
    Cell memory = Cell.right(megabytes(member.residentBytes()));
    switch (member.node()) {
      case Answer.Ok<NodeStatus>(NodeStatus node) ->
          table.row(
              Cell.of(member.name()),
              Cell.of(node.isLeader() ? Ink.STRONG : Ink.PLAIN, node.role()),
              Cell.of(configuration.map(known -> votes(node.member(), known)).orElse(UNKNOWN)),
              Cell.right(Long.toString(node.term())),
              Cell.right(count(node.commitIndex())),
              Cell.right(member.lag().isPresent() ? count(member.lag().getAsLong()) : UNKNOWN),
              memory,
              pod);
      case Answer.Refused<NodeStatus>(var problem) ->
          unreachable(table, member, problem.title(), memory, pod);
      case Answer.Unreachable<NodeStatus> _ ->
          unreachable(table, member, "unreachable", memory, pod);
    }
  }

  private static void unreachable(
      Table table, MemberView member, String why, Cell memory, Cell pod) {
    table.row(
        Cell.of(member.name()),
        Cell.of(Ink.BAD, why),
        Cell.of(UNKNOWN),
        Cell.right(UNKNOWN),
        Cell.right(UNKNOWN),
        Cell.right(UNKNOWN),
        memory,
        pod);
  }

  private static String count(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }

  private static String megabytes(OptionalLong bytes) {
    return bytes.isEmpty() ? UNKNOWN : count(bytes.getAsLong() / 1_000_000) + " MB";
  }
}
