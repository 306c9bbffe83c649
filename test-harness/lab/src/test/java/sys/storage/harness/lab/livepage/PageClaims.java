package sys.storage.harness.lab.livepage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Claim;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Content;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Majority;

/**
 * Reads the sentences of the teaching page back into claims, and checks each against a state of the
 * simulator. A sentence that no rule knows fails.
 */
final class PageClaims {

  private static final String SET = "(\\{[\\d,]+})";

  record Panel(
      List<String> members,
      List<String> claims,
      List<String> counts,
      List<String> requests,
      String outcome,
      String checker) {}

  record Mark(long at, String title) {}

  private record Rule(String sentence, Predicate<MatchResult> holds) {}

  private final Moment moment;
  private final ClusterDisplayFrame frame;
  private final List<Claim> deciding;
  private final String where;

  PageClaims(Moment moment, String where) {
    this.moment = moment;
    this.frame = moment.frame();
    this.deciding = frame.claims().stream().filter(PageClaims::decides).toList();
    this.where = where;
  }

  /** The moments at which a leader changes its voters. */
  static List<Mark> marks(String with, List<Moment> moments) {
    var marks = new ArrayList<Mark>();
    Map<List<Long>, String> used = new HashMap<>();
    for (Moment moment : moments) {
      for (Claim claim : moment.frame().claims().stream().filter(Claim::leads).toList()) {
        String lists =
            claim.majorities().stream()
                .map(it -> set(it.voters()))
                .collect(Collectors.joining(" and "));
        String before = used.put(List.of((long) claim.member(), claim.term()), lists);
        if (before != null && !before.equals(lists)) {
          marks.add(
              new Mark(
                  moment.frame().atNanos(),
                  "%s joint consensus: leader %d starts to use %s"
                      .formatted(with, claim.member(), lists)));
        }
      }
    }
    return marks;
  }

  void check(Panel panel) {
    checkEach(panel.members(), frame.members().stream().map(PageClaims::member).toList());
    checkEach(panel.claims(), frame.claims().stream().map(PageClaims::claim).toList());
    checkEach(
        panel.counts(),
        frame.claims().stream()
            .flatMap(it -> it.majorities().stream())
            .map(PageClaims::count)
            .toList());
    checkEach(
        panel.requests(),
        moment.requests().stream()
            .skip(Math.max(0, moment.requests().size() - 4))
            .map(PageClaims::request)
            .toList());
    checkOutcome(panel.outcome());
    assertThat(panel.checker().contains("not linearizable"))
        .as("%s: %s", where, panel.checker())
        .isEqualTo(moment.linearizable().equals(Optional.of(false)));
  }

  private void checkEach(List<String> shown, List<String> patterns) {
    assertThat(shown)
        .as(where)
        .zipSatisfy(patterns, (text, pattern) -> assertThat(text).matches(pattern));
  }

  private static String member(ClusterDisplayFrame.Member member) {
    String part =
        member.part() == ClusterDisplayFrame.Part.BLANK
            ? "new"
            : member.part().name().toLowerCase(Locale.ROOT);
    return part + member.number() + (member.term() == 0 ? " " : "term " + member.term());
  }

  private static String claim(Claim claim) {
    String needs =
        claim.majorities().size() > 1 ? "both lists" : set(claim.majorities().getFirst().voters());
    if (claim.leads()) {
      return "Member %d is leader.* %s:".formatted(claim.member(), Pattern.quote(needs));
    }
    return Pattern.quote(supporters(claim))
        + (decides(claim)
            ? " has no leader yet.*"
            : " cannot elect.* %s:".formatted(Pattern.quote(needs)));
  }

  private static String count(Majority majority) {
    return "%s %d of %d .*"
        .formatted(
            majority.reached() ? "✓" : "✗", majority.agree().size(), majority.voters().size());
  }

  private static String request(Moment.Request request) {
    String value = letter(request.value());
    String asked = request.write() ? "Write k = " + value : "Read k";
    if (request.answeredBy().isEmpty()) {
      return "… %s: waiting .* member %d's side".formatted(asked, request.side());
    }
    String answer =
        request.write()
            ? "“written”, entry %s".formatted(request.index().map(String::valueOf).orElse("?"))
            : value;
    return (request.lost() ? "✗ %s: member %d says %s. Lost." : "✓ %s: member %d says %s")
        .formatted(asked, request.answeredBy().orElseThrow(), answer);
  }

  private void checkOutcome(String outcome) {
    String rest = outcome;
    for (Rule rule : rules()) {
      var found = Pattern.compile(rule.sentence()).matcher(rest);
      if (found.find()) {
        assertThat(rule.holds().test(found))
            .as("%s: is it true that %s", where, found.group())
            .isTrue();
        rest = found.replaceFirst("");
      }
    }
    assertThat(rest).as("%s: what no rule knows in: %s", where, outcome).isBlank();
    assertThat(outcome.contains("Two majorities"))
        .as("%s: %s", where, outcome)
        .isEqualTo(deciding.size() > 1);
  }

  private List<Rule> rules() {
    List<Moment.Request> written =
        moment.requests().stream().filter(it -> it.index().isPresent()).toList();
    String lost =
        written.stream()
            .filter(Moment.Request::lost)
            .map(it -> "k = " + letter(it.value()))
            .collect(Collectors.joining(", "));
    long leaders = frame.claims().stream().filter(Claim::leads).count();
    return List.of(
        new Rule(
            "Two majorities with no member in common\\.",
            _ ->
                deciding.size() > 1
                    && agreeing(deciding.get(0)).stream()
                        .noneMatch(agreeing(deciding.get(1))::contains)),
        new Rule(
            SET + " and " + SET + " can each make progress without the other knowing\\.",
            it -> side(it.group(1)).isPresent() && side(it.group(2)).isPresent()),
        new Rule(
            "Entry (\\d+) is “k = (\\w+)” for "
                + SET
                + " and “k = (\\w+)” for "
                + SET
                + "\\.( Both clients were told “written”\\.)?",
            it ->
                holds(it.group(3), it.group(1), it.group(2))
                    && holds(it.group(5), it.group(1), it.group(4))
                    && written.stream()
                        .map(write -> letter(write.value()))
                        .toList()
                        .containsAll(List.of(it.group(2), it.group(4)))),
        new Rule(
            "One client read (\\w+) from member (\\d), and another read (\\w+) from member (\\d)\\.",
            it -> wasRead(it.group(1), it.group(2)) && wasRead(it.group(3), it.group(4))),
        new Rule(
            "(?:A write is|Writes are) lost: (.*)\\. \\w+ clients? had been told “written”\\.",
            it -> it.group(1).equals(lost)),
        new Rule(
            "Only " + SET + " can make progress\\. Other clients have to wait\\.",
            it -> deciding.size() == 1 && side(it.group(1)).isPresent()),
        new Rule(
            "Nothing can be committed\\. Writes wait until a leader has a majority\\.",
            _ -> deciding.isEmpty()),
        new Rule(
            "No leader yet\\. Writes wait until one is elected\\.",
            _ -> leaders == 0 && deciding.size() == 1),
        new Rule(
            "One leader, backed by a majority( of both lists)?\\.",
            it ->
                leaders == 1
                    && deciding.size() == 1
                    && deciding.getFirst().leads()
                    && deciding.getFirst().majorities().size() == (it.group(1) == null ? 1 : 2)),
        new Rule(
            "No acknowledged write is lost\\.",
            _ ->
                lost.isEmpty()
                    && written.stream().map(Moment.Request::index).distinct().count()
                        == written.size()));
  }

  private Optional<Claim> side(String supporters) {
    return deciding.stream().filter(it -> supporters(it).equals(supporters)).findFirst();
  }

  /** Whether the log of a side's leader has a value at an index. */
  private boolean holds(String supporters, String index, String value) {
    int leader = side(supporters).orElseThrow().member();
    return frame.members().stream()
        .filter(it -> it.number() == leader)
        .flatMap(it -> it.log().stream())
        .anyMatch(it ->
            it.index() == Long.parseLong(index)
                && it.content() instanceof Content.Value(long held)
                && letter(held).equals(value));
  }

  private boolean wasRead(String value, String member) {
    return moment.requests().stream()
        .anyMatch(it ->
            !it.write()
                && letter(it.value()).equals(value)
                && it.answeredBy().equals(Optional.of(Integer.valueOf(member))));
  }

  private static boolean decides(Claim claim) {
    return claim.majorities().stream().allMatch(Majority::reached);
  }

  private static Collection<Integer> agreeing(Claim claim) {
    return claim.majorities().stream()
        .flatMap(it -> it.agree().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String supporters(Claim claim) {
    return set(agreeing(claim));
  }

  private static String set(Collection<Integer> members) {
    return members.stream().map(String::valueOf).collect(Collectors.joining(",", "{", "}"));
  }

  private static String letter(long value) {
    return value == 0
        ? "nothing"
        : (value > 26 ? letter((value - 1) / 26) : "") + (char) ('a' + (value - 1) % 26);
  }
}
