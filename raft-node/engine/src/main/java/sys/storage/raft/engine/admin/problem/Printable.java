package sys.storage.raft.engine.admin.problem;

import java.util.regex.Pattern;

/** Keeps text from users and other programs on one line of a terminal or a log. */
public final class Printable {
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\uFEFF]");

  private Printable() {}

  /** Makes control characters visible, such as the carriage return of a file from Windows. */
  public static String of(String text) {
    return CONTROL
        .matcher(text)
        .replaceAll(found -> "<U+%04X>".formatted((int) found.group().charAt(0)));
  }
}
