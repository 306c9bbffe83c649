package sys.storage.raft.client.tls;

/** What the ports of a node that has a certificate speak. */
public enum TlsMode {

  /**
   * TLS, and plain text as well: while a cluster moves from one to the other, its members and
   * clients may speak either. A member calls others by TLS first.
   */
  BOTH("both"),

  /** TLS alone. */
  REQUIRED("required");

  private final String wireName;

  TlsMode(String wireName) {
    this.wireName = wireName;
  }

  /** The text in files and answers. */
  public String wireName() {
    return wireName;
  }

  /**
   * @throws IllegalArgumentException when the text names no mode
   */
  public static TlsMode of(String text) {
    for (TlsMode mode : values()) {
      if (mode.wireName.equals(text.strip())) {
        return mode;
      }
    }
    throw new IllegalArgumentException(
        "'%s' is not a TLS mode: use 'both' or 'required'".formatted(text.strip()));
  }
}
