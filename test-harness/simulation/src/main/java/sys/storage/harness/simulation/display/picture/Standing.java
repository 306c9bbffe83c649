package sys.storage.harness.simulation.display.picture;

/** The role or process state of a member, which determines the colour of its lane. */
public enum Standing {
  DOWN("down", "none"),
  BLANK("blank", "var(--back)"),
  PAUSED("paused", "var(--purple)"),
  FOLLOWER("follower", "var(--line)"),
  PRE_CANDIDATE("pre-candidate", "var(--yellow)"),
  CANDIDATE("candidate", "var(--orange)"),
  LEADER("leader", "var(--good)"),
  REMOVED("removed", "var(--teal)");

  private final String word;
  private final String colour;

  Standing(String word, String colour) {
    this.word = word;
    this.colour = colour;
  }

  String word() {
    return word;
  }

  String colour() {
    return colour;
  }
}
