package sys.storage.harness.lab.soak;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.fault.FaultFailed;

/** Chooses the targets of a fault among the members that currently respond. */
final class Victims {

  private static final int LEAST = 3;

  private final Random random;
  private final List<MemberView> answering;

  private Victims(Random random, List<MemberView> answering) {
    this.random = random;
    this.answering = answering;
  }

  /**
   * Finds the members that respond.
   *
   * @throws FaultFailed if too few members respond for a fault to be meaningful
   */
  static Victims among(Members members, long choice) {
    List<MemberView> answering =
        members.observe().stream().filter(member -> member.term() >= 0).toList();
    if (answering.size() < LEAST) {
      throw new FaultFailed("only %d members answer".formatted(answering.size()));
    }
    return new Victims(new Random(choice), answering);
  }

  List<MemberView> all() {
    return answering;
  }

  MemberView leader() {
    return answering.stream()
        .filter(MemberView::leads)
        .max((a, b) -> Long.compare(a.term(), b.term()))
        .orElseThrow(() -> new FaultFailed("nobody leads"));
  }

  MemberView any() {
    return answering.get(random.nextInt(answering.size()));
  }

  /** Returns a random minority of the largest possible size, in random order. */
  List<MemberView> minority() {
    return shuffled().subList(0, (answering.size() - 1) / 2);
  }

  List<MemberView> shuffled() {
    var order = new ArrayList<>(answering);
    Collections.shuffle(order, random);
    return order;
  }

  /** Returns all responding members except the given ones. */
  List<MemberView> without(List<MemberView> some) {
    return answering.stream().filter(member -> !some.contains(member)).toList();
  }

  int between(int least, int bound) {
    return random.nextInt(least, bound);
  }

  static List<String> names(List<MemberView> members) {
    return members.stream().map(MemberView::name).toList();
  }
}
