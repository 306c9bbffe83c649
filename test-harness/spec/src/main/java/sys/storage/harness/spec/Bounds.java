package sys.storage.harness.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The limits that make the specification finite. Model.tla describes each constant.
 *
 * @param voters the members from 1 to this number are the first voters
 * @param learners the number of members that start as learners
 * @param goals the voters that the user asks for, one change after the other
 */
record Bounds(
    int voters, int learners, List<Set<Integer>> goals, int campaigns, int writes, int faults) {

  static Bounds ofVoters(int voters) {
    return new Bounds(voters, 0, List.of(), 0, 0, 0);
  }

  Bounds withLearners(int count) {
    return new Bounds(voters, count, goals, campaigns, writes, faults);
  }

  Bounds changingTo(Integer... goal) {
    var all = new ArrayList<>(goals);
    all.add(Set.of(goal));
    return new Bounds(voters, learners, all, campaigns, writes, faults);
  }

  Bounds withCampaigns(int count) {
    return new Bounds(voters, learners, goals, count, writes, faults);
  }

  Bounds withWrites(int count) {
    return new Bounds(voters, learners, goals, campaigns, count, faults);
  }

  Bounds withFaults(int count) {
    return new Bounds(voters, learners, goals, campaigns, writes, count);
  }

  int members() {
    return goals.stream().flatMap(Set::stream).reduce(voters + learners, Math::max);
  }

  String constants() {
    return """
    Member = %s
    FirstVoters = %s
    FirstLearners = %s
    FirstGoal = %s
    SecondGoal = %s
    Campaigns = %d
    Writes = %d
    Faults = %d
    Lag = 1
    """
        .formatted(
            range(1, members()),
            range(1, voters),
            range(voters + 1, voters + learners),
            goal(0),
            goal(1),
            campaigns,
            writes,
            faults);
  }

  private String goal(int position) {
    return Tlc.set(position < goals.size() ? goals.get(position) : Set.of());
  }

  static String range(int first, int last) {
    return Tlc.set(IntStream.rangeClosed(first, last).boxed().toList());
  }

  String text() {
    String changes =
        goals.stream().map(goal -> " -> " + Tlc.set(goal)).collect(Collectors.joining());
    return "voters %s%s, first learners %d, campaigns %d, writes %d, faults %d"
        .formatted(range(1, voters), changes, learners, campaigns, writes, faults);
  }
}
