package sys.storage.raft.client.tls;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Signals that a member cannot use a file with certificates, a key or secrets. The message is one
 * line, names the file and says what to do. It never quotes a key or a secret.
 */
public final class UnusableFileException extends IOException {

  private static final long serialVersionUID = 1;
  private static final int MAX_DETAIL_CHARS = 200;

  /** Why a file cannot be used. */
  public enum Reason {
    UNREADABLE,
    INVALID,
    KEY_MISMATCH,
    EXPIRED,
    NOT_YET_VALID,
    WRONG_USAGE,
    UNTRUSTED
  }

  private final String file;
  private final Reason reason;
  private final String problem;

  /**
   * Creates the exception.
   *
   * @param file the name or the path of the file
   * @param problem the rest of a sentence whose subject is the file
   */
  public UnusableFileException(String file, Reason reason, String problem) {
    super(file + " " + problem);
    this.file = file;
    this.reason = reason;
    this.problem = problem;
  }

  public Path file() {
    return Path.of(file);
  }

  public Reason reason() {
    return reason;
  }

  /** Returns the same problem with the file's name resolved against a directory. */
  public UnusableFileException in(Path directory) {
    return new UnusableFileException(directory.resolve(file).toString(), reason, problem);
  }

  /** Makes one short line of a text that may come from a certificate. */
  static String detail(Object source) {
    String line = source.toString().replaceAll("\\p{Cc}", " ");
    return line.length() > MAX_DETAIL_CHARS ? line.substring(0, MAX_DETAIL_CHARS) + "..." : line;
  }
}
