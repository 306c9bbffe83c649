package sys.storage.harness.simulation.display.picture;

/** The category of a message, which determines the colour of its arrow. */
public enum Traffic {
  ELECTION("votes", "var(--orange)"),
  REPLICATION("entries", "var(--blue)"),
  SNAPSHOT("snapshot", "var(--purple)"),
  /** Only the first heartbeat to each peer after a change of the sender's state is drawn. */
  HEARTBEAT("heartbeats", "var(--faint)"),
  /** Leadership transfers and removal notices. */
  CONTROL("other", "var(--teal)");

  private final String word;
  private final String colour;

  Traffic(String word, String colour) {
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
