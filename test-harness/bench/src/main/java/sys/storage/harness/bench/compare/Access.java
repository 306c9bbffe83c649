package sys.storage.harness.bench.compare;

/** The kind of operation that a benchmark sends to a store. */
public enum Access {
  WRITE("writes"),
  READ("linearizable reads"),
  /** The leader responds from its local state, without contacting the other members. */
  LOCAL_READ("local reads");

  private final String text;

  Access(String text) {
    this.text = text;
  }

  /** Returns the name that reports show. */
  @Override
  public String toString() {
    return text;
  }
}
