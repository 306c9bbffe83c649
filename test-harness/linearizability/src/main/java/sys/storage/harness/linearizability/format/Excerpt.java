package sys.storage.harness.linearizability.format;

/** Truncates text to a length that fits in an error message. */
final class Excerpt {

  private static final int MOST = 60;

  private Excerpt() {}

  static String of(String text) {
    return text.length() <= MOST ? text : text.substring(0, MOST) + "…";
  }
}
