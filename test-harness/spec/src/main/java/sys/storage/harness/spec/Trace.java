package sys.storage.harness.spec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * A trace in the terms of Trace.tla. Members and operator epochs are numbered from 1.
 *
 * <p>TLC would need hours for every single write. Consecutive writes therefore become one entry,
 * unless an election, a restart, a truncation or a snapshot tells them apart.
 */
final class Trace {

  private static final int MOST_MERGED_WRITES = 100;
  private static final Set<Action> ROUTINE =
      EnumSet.of(
          Action.WRITE, Action.REPLICATE, Action.COMMIT, Action.LEARN_COMMIT, Action.CATCH_UP);

  /** A step, and its TLA+ tuple. */
  record Row(Step step, String tuple) {}

  private final String name;
  private final List<Row> rows = new ArrayList<>();
  private final Map<String, Integer> members = new HashMap<>();

  /** The real indexes at which the merged entries end, in ascending order. */
  private final long[] indexes;

  private final long[] epochs;
  private int epoch = 1;
  private final Set<String> routineSteps = new HashSet<>();

  /**
   * @throws IllegalArgumentException if the lines are no trace of a cluster since its creation
   */
  Trace(String name, List<String> lines) {
    this.name = name;
    List<Step> steps =
        DurableOrder.of(
            IntStream.range(0, lines.size())
                .mapToObj(i -> Step.parse(i + 1, lines.get(i)))
                .toList());
    if (steps.isEmpty() || steps.getFirst().log().index() != 1) {
      throw new IllegalArgumentException(
          name
              + " does not begin with the creation of a cluster: trace all members from their first start");
    }
    indexes =
        steps.stream()
            .flatMapToLong(Trace::indexesToKeep)
            .filter(it -> it > 0)
            .distinct()
            .sorted()
            .toArray();
    epochs =
        steps.stream()
            .filter(it -> it.action().changesConfiguration())
            .mapToLong(it -> it.number(1))
            .distinct()
            .sorted()
            .toArray();
    steps.forEach(this::add);
  }

  private static LongStream indexesToKeep(Step step) {
    long last = step.log().index();
    if (ROUTINE.contains(step.action())) {
      return last % MOST_MERGED_WRITES == 0 ? LongStream.of(last) : LongStream.empty();
    }
    return step.action().effect == Action.Effect.APPENDS
        ? LongStream.of(last - 1, last)
        : LongStream.of(last);
  }

  private void add(Step step) {
    if (step.action() == Action.WRITE && Arrays.binarySearch(indexes, step.log().index()) < 0) {
      return;
    }
    while (step.action().changesConfiguration() && epoch < rank(epochs, step.number(1))) {
      epoch++;
      add(step.implies(Action.RESTART_OPERATOR));
    }
    Step.LogEnd log = step.log();
    List<Object> arguments = arguments(step);
    var fields =
        new ArrayList<Object>(
            List.of(
                '"' + step.action().text + '"',
                member(step.member()),
                step.term(),
                index(log.index()),
                log.term(),
                index(log.configurationIndex())));
    fields.addAll(arguments);
    String tuple =
        fields.stream().map(Object::toString).collect(Collectors.joining(",", "<<", ">>"));
    // After the merge, most routine steps repeat an earlier step and would change nothing.
    String identity =
        switch (step.action()) {
          case LEARN_COMMIT -> arguments.toString();
          case COMMIT -> fields.subList(0, 3).toString() + arguments;
          case CATCH_UP -> fields.subList(0, 3).toString() + arguments + log.configurationIndex();
          default -> tuple;
        };
    if (!ROUTINE.contains(step.action()) || routineSteps.add(identity)) {
      rows.add(new Row(step, tuple));
    }
  }

  private List<Object> arguments(Step step) {
    return switch (step.action()) {
      case VOTE, CATCH_UP -> List.of(member(step.arguments().getFirst()));
      case REPLICATE, COMMIT, LEAVE_JOINT -> List.of(index(step.number(0)));
      case LEARN_COMMIT -> List.of(index(step.number(0)), step.number(1));
      case RESTART -> List.of(set(step, 1));
      case ADD_LEARNER, REMOVE_LEARNER, ENTER_JOINT, COMMIT_NEW, SKIP_JOINT ->
          List.of(
              index(step.number(0)),
              rank(epochs, step.number(1)),
              set(step, 2),
              set(step, 3),
              set(step, 4));
      default -> List.of();
    };
  }

  private String set(Step step, int position) {
    return Tlc.set(step.members(position).stream().map(this::member).toList());
  }

  private int member(String id) {
    return members.computeIfAbsent(id, _ -> members.size() + 1);
  }

  private int index(long real) {
    return rank(indexes, real);
  }

  /** Counts the elements that are not greater than the value. */
  private static int rank(long[] ascending, long value) {
    return Math.abs(Arrays.binarySearch(ascending, value) + 1);
  }

  String name() {
    return name;
  }

  List<Row> rows() {
    return rows;
  }

  int memberCount() {
    return members.size();
  }

  boolean changesVoters() {
    return rows.stream().anyMatch(row -> row.step().action() == Action.COMMIT_NEW);
  }
}
