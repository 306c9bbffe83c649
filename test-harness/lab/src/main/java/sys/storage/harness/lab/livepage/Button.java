package sys.storage.harness.lab.livepage;

import java.util.List;
import java.util.regex.Pattern;

/** An action that the user can apply to both clusters. */
sealed interface Button {

  /** The page has room for the members 0 to 4. */
  int MOST_MEMBERS = 5;

  /** The syntax in which the page sends a button. */
  Pattern FORM =
      Pattern.compile(
          "write|read|start|kill-leader|scale [1-5]|wipe [0-4]|cut( 1)?( 2)?( 3)?( 4)?");

  /** A client on each side of the partition writes a different value. */
  record Write() implements Button {}

  /** A client on each side of the partition reads. */
  record Read() implements Button {}

  /** The user changes the number of members. */
  record Scale(int members) implements Button {}

  /**
   * The network is partitioned at these gaps, and healed everywhere else.
   *
   * @param gaps in ascending order; gap 1 lies between members 0 and 1
   */
  record Cut(List<Integer> gaps) implements Button {
    public Cut {
      gaps = List.copyOf(gaps);
    }
  }

  /** The process of each leader is killed. */
  record KillLeader() implements Button {}

  /** All killed members are restarted. */
  record Start() implements Button {}

  /** The disk of a member is lost. */
  record Wipe(int member) implements Button {}

  /**
   * Parses a button as the page sends it, for example {@code scale 5} or {@code cut 2}.
   *
   * @throws IllegalArgumentException if there is no such button
   */
  static Button parse(String text) {
    if (!FORM.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "'%s' is no button: write, read, scale 1 to 5, cut between some of 1 to 4, kill-leader, start, wipe 0 to 4"
              .formatted(text));
    }
    List<Integer> numbers =
        text.chars().filter(Character::isDigit).mapToObj(Character::getNumericValue).toList();
    return switch (text.replaceAll(" .*", "")) {
      case "write" -> new Write();
      case "read" -> new Read();
      case "scale" -> new Scale(numbers.getFirst());
      case "cut" -> new Cut(numbers);
      case "kill-leader" -> new KillLeader();
      case "wipe" -> new Wipe(numbers.getFirst());
      default -> new Start();
    };
  }
}
