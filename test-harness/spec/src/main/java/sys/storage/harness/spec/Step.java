package sys.storage.harness.spec;

import java.util.List;

/**
 * One line of a trace.
 *
 * @param log the member's log after the step
 */
record Step(int line, String member, Action action, long term, LogEnd log, List<String> arguments) {

  private static final int FIXED_FIELDS = 6;

  record LogEnd(long index, long term, long configurationIndex) {}

  /**
   * @throws IllegalArgumentException if the text is no line of a trace
   */
  static Step parse(int line, String text) {
    List<String> words = List.of(text.strip().split(" "));
    Action action =
        Action.of(words.size() < FIXED_FIELDS ? "" : words.get(1))
            .filter(known ->
                words.size() == FIXED_FIELDS + known.arguments && words.getFirst().contains("/"))
            .orElseThrow(() -> malformed(line));
    var log =
        new LogEnd(
            number(line, words.get(3)), number(line, words.get(4)), number(line, words.get(5)));
    return new Step(
        line,
        words.getFirst(),
        action,
        number(line, words.get(2)),
        log,
        words.subList(FIXED_FIELDS, words.size()));
  }

  long number(int position) {
    return number(line, arguments.get(position));
  }

  private static long number(int line, String word) {
    try {
      return Long.parseLong(word);
    } catch (NumberFormatException _) {
      throw malformed(line);
    }
  }

  private static IllegalArgumentException malformed(int line) {
    return new IllegalArgumentException(
        "line %d is not a step of a trace: docs/internals/specification.md has the format"
            .formatted(line));
  }

  List<String> members(int position) {
    return arguments.get(position).equals("-")
        ? List.of()
        : List.of(arguments.get(position).split(","));
  }

  /** Returns a step that this line implies. */
  Step implies(Action other, String... otherArguments) {
    return new Step(line, member, other, term, log, List.of(otherArguments));
  }

  /** The member's name, without its incarnation. */
  String name() {
    return member.substring(0, member.indexOf('/'));
  }

  String text() {
    return "line %d, %s(%s) by %s in term %d, whose log ends at %d@%d"
        .formatted(
            line,
            action.text,
            String.join(" ", arguments).replaceAll("/[-0-9a-f]+", ""),
            name(),
            term,
            log.index(),
            log.term())
        .replaceAll("\\p{Cc}", "?");
  }
}
