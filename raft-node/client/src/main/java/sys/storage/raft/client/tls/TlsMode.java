package sys.storage.raft.client.tls;

/** The protocols that a member with a certificate accepts on its ports. */
public enum TlsMode {

  /**
   * Both TLS and plain text. While a cluster migrates from one to the other, its members and
   * clients may use either. A member tries TLS first when it connects to another member.
   */
  BOTH("both"),

  /** Only TLS. */
  REQUIRED("required");

  private final String wireName;

  TlsMode(String wireName) {
    this.wireName = wireName;
  }

  /** Returns the name of this mode in files and API responses. */
  public String wireName() {
    return wireName;
  }

  /**
   * Parses the name of a mode.
   *
   * @throws IllegalArgumentException if the text is not the name of a mode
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
