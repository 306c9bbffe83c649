package sys.storage.harness.simulation.picture;

/** What a message is about; the colour of its arrow. */
public enum Traffic {
  ELECTION("votes", "var(--orange)"),
  REPLICATION("entries", "var(--blue)"),
  SNAPSHOT("snapshot", "var(--purple)"),
  /** Of these only the first after a change of the sender is drawn. */
  HEARTBEAT("heartbeats", "var(--faint)"),
  /** Leadership handed over, removal announced. */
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
