package sys.storage.harness.lab.reproduction;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sys.storage.harness.linearizability.picture.Svg;

/**
 * Draws a space-time diagram as SVG, with a vertical line for each member and a row for each event.
 * Time runs downwards. Rows are evenly spaced and not to scale, so that every label fits.
 */
final class SpaceTime {

  private static final int ROW = 30;
  private static final int TOP = 46;
  private static final int TEXT = 560;
  private static final int COLUMN = 120;
  private static final int NODE_RADIUS = 6;

  /** The rules are scoped by class, because a report holds two diagrams and other pictures. */
  private static final String CSS =
      """
      <style>
      .space-time text, .space-time circle, .space-time rect { stroke-width: 0 }
      .space-time .time { fill: var(--faint); text-anchor: end } .space-time .column { stroke: var(--line) }
      .space-time .middle { text-anchor: middle } .space-time .strong { font-weight: bold }
      .space-time .step { fill: var(--text) } .space-time .leads { fill: var(--purple); rx: 4px }
      .space-time .leader { fill: var(--back) } .space-time .cut { fill: var(--bad); stroke: var(--bad) }
      .space-time .success { fill: var(--blue) } .space-time circle.success { fill: var(--blue) }
      .space-time .failure { fill: var(--faint) } .space-time circle.failure { fill: var(--line) }
      .space-time .asks { fill: var(--faint); stroke: var(--faint) }
      .space-time .votes { fill: var(--good); stroke: var(--good) }
      .space-time .denies { fill: var(--orange); stroke: var(--orange) }
      .space-time .lost { fill: var(--bad); stroke: var(--bad) }
      .space-time .majority { fill: var(--good); stroke: var(--good) }
      .space-time .minority { fill: var(--bad); stroke: var(--bad) }
      .space-time rect.frame { fill-opacity: .12; stroke-width: 1.5; rx: 11px }
      .space-time circle.absent { fill: var(--back); stroke-width: 1.5 }
      .space-time .arrow { marker-end: url(#head) } .space-time line.votes { stroke-width: 3 }
      .space-time line.lost { stroke-width: 2; stroke-dasharray: 5 4 }
      .space-time line.cut { stroke-width: 4; stroke-dasharray: 9 5; opacity: .55 }
      </style>
      <defs><marker id="head" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="7" markerHeight="7" orient="auto-start-reverse"><path d="M0 0L8 4L0 8z" fill="context-stroke"/></marker></defs>\
      """;

  private final List<String> members;
  private final int height;
  private final Svg svg;
  private final Map<String, Integer> columns = new HashMap<>();

  /** The x coordinate of the current partition's wall. */
  private OptionalInt wall = OptionalInt.empty();

  private SpaceTime(List<String> members, int rows) {
    this.members = members;
    this.height = TOP + ROW * (rows + 1);
    this.svg =
        new Svg(
            TEXT + COLUMN * Math.max(1, members.size()),
            height,
            " class=\"space-time\" aria-label=\"space-time diagram\" font-family=\"sans-serif\""
                + " font-size=\"12\" style=\"cursor:default\"");
    for (int i = 0; i < members.size(); i++) {
      columns.put(members.get(i), TEXT + COLUMN / 2 + i * COLUMN);
    }
  }

  /** Returns an SVG element that is also valid as a standalone document. */
  static String of(RunResult run) {
    List<Moment> rows = rows(run.moments());
    return new SpaceTime(run.members(), rows.size()).draw(rows);
  }

  /** Returns the events that get a row. A repeated vote message is drawn only once. */
  private static List<Moment> rows(List<Moment> moments) {
    var rows = new ArrayList<Moment>();
    var seen = new HashSet<String>();
    for (Moment moment : moments) {
      if (moment
          instanceof Moment.Ballot(long _, var from, var to, long term, var kind, boolean lost)) {
        if (!seen.add("%s %s %d %s %b".formatted(from, to, term, kind, lost))) {
          continue;
        }
      }
      rows.add(moment);
    }
    return rows;
  }

  private String draw(List<Moment> rows) {
    svg.raw(CSS);
    for (String member : members) {
      svg.line("column", x(member), TOP - 14, x(member), height - 8);
      svg.text("step middle strong", x(member), 22, "member " + shown(member));
    }
    int cutFrom = -1;
    Moment.Cut open = new Moment.Cut(0, Set.of(), Set.of());
    for (int i = 0; i < rows.size(); i++) {
      int y = TOP + ROW * i;
      if (rows.get(i) instanceof Moment.Cut cut) {
        if (cutFrom >= 0) {
          band(open, cutFrom, y - ROW / 2);
        }
        cutFrom = cut.right().isEmpty() ? -1 : y - ROW / 2;
        open = cut;
        wall = walls(cut).findFirst();
      }
      row(rows.get(i), y);
    }
    if (cutFrom >= 0) {
      band(open, cutFrom, height - 8);
    }
    return svg.end();
  }

  private void row(Moment moment, int y) {
    switch (moment) {
      case Moment.StepDone(long _, String text) -> label("step strong", moment, y, text);
      case Moment.Cut cut -> {
        if (!cut.right().isEmpty()) {
          label("cut", moment, y, "✂ %s | %s".formatted(names(cut.left()), names(cut.right())));
        }
      }
      case Moment.Leads(long _, String member, long term) -> {
        label("leads", moment, y, "%s leads in term %d".formatted(shown(member), term));
        svg.rect("leads", x(member) - 52, y - 10, 104, 20);
        svg.text("leader middle strong", x(member), y + 4, "leader, term " + term);
      }
      case Moment.Answered(long _, String member, String text, boolean success) -> {
        String style = success ? "success" : "failure";
        label(style, moment, y, "client at %s: %s".formatted(shown(member), text));
        svg.circle(style, x(member), y, NODE_RADIUS);
      }
      case Moment.Ballot ballot -> ballot(ballot, y);
      case Moment.Counted counted -> majority(counted, y);
    }
  }

  /** Draws a frame around the voters, with a filled dot for each voter that the member reaches. */
  private void majority(Moment.Counted counted, int y) {
    Majority majority = counted.majority();
    String style = majority.holds() ? "majority" : "minority";
    label(
        style + " strong",
        counted,
        y,
        "%s %s reaches %s"
            .formatted(majority.holds() ? "✓" : "✕", shown(counted.member()), majority.text()));
    IntSummaryStatistics span = majority.voters().stream().mapToInt(this::x).summaryStatistics();
    svg.rect(style + " frame", span.getMin() - 18, y - 11, span.getMax() - span.getMin() + 36, 22);
    for (String voter : majority.voters()) {
      svg.circle(
          majority.reached().contains(voter) ? style : style + " absent", x(voter), y, NODE_RADIUS);
    }
  }

  private void ballot(Moment.Ballot ballot, int y) {
    String style = ballot.lost() ? "lost" : ballot.kind().name().toLowerCase(Locale.ROOT);
    String does =
        switch (ballot.kind()) {
          case ASKS -> "asks %s for its vote".formatted(shown(ballot.to()));
          case VOTES -> "VOTES for %s".formatted(shown(ballot.to()));
          case DENIES -> "denies %s its vote".formatted(shown(ballot.to()));
        };
    label(
        style,
        ballot,
        y,
        "%s %s, term %d%s"
            .formatted(
                shown(ballot.from()),
                does,
                ballot.term(),
                ballot.lost() ? ": lost to the cut" : ""));
    int from = x(ballot.from());
    int to = x(ballot.to());
    int gap = NODE_RADIUS * Integer.signum(to - from);
    if (ballot.lost()) {
      int end = wall.orElse((from + to) / 2);
      svg.line(style, from + gap, y, end, y);
      svg.text("lost middle strong", end, y + 5, "✕");
    } else {
      svg.line(style + " arrow", from + gap, y, to - gap, y);
    }
    svg.circle(style, from, y, NODE_RADIUS);
  }

  /** Draws a partition as a red wall between the columns of the two sides. */
  private void band(Moment.Cut cut, int fromY, int toY) {
    walls(cut).forEach(at -> svg.line("cut", at, fromY, at, toY));
  }

  /** Returns the x coordinates between adjacent columns that the partition separates. */
  private IntStream walls(Moment.Cut cut) {
    return IntStream.range(0, members.size() - 1)
        .filter(i -> parts(cut, members.get(i), members.get(i + 1)))
        .map(i -> (x(members.get(i)) + x(members.get(i + 1))) / 2);
  }

  private static boolean parts(Moment.Cut cut, String a, String b) {
    return (cut.left().contains(a) && cut.right().contains(b))
        || (cut.right().contains(a) && cut.left().contains(b));
  }

  private static String names(Set<String> members) {
    return members.stream().map(SpaceTime::shown).sorted().collect(Collectors.joining(", "));
  }

  /** Returns the member's ordinal, which is how the schedule's steps refer to the member. */
  private static String shown(String member) {
    return member.substring(member.lastIndexOf('-') + 1);
  }

  private int x(String member) {
    return columns.getOrDefault(member, TEXT);
  }

  private void label(String style, Moment moment, int y, String text) {
    svg.text("time", 70, y + 4, String.format(Locale.ROOT, "%.2f s", moment.atNanos() / 1e9));
    svg.text(style, 80, y + 4, text);
  }
}
