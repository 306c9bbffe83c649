package sys.storage.raft.engine.storage.directory;

import java.util.regex.Pattern;

/**
 * Validates member names. The name is part of the host name by which peers reach the member, so a
 * name that DNS cannot resolve must never enter a configuration.
 */
public final class MemberNameValidator {

  private static final int MAX_LENGTH = 253;
  private static final String LABEL = "[A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?";
  private static final Pattern LABELS = Pattern.compile(LABEL + "(\\." + LABEL + ")*");

  private MemberNameValidator() {}

  /**
   * Checks that the name is a valid host name.
   *
   * @throws IllegalArgumentException when the name is invalid; the message is for the user
   */
  public static void check(String name) {
    if (name.length() > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "the member name has %d characters, the limit is %d"
              .formatted(name.length(), MAX_LENGTH));
    }
    if (name.contains("_")) {
      throw new IllegalArgumentException(
          "member name '%s' must be a host name, which has no '_': use '%s', and give the member's container that host name too (docker run --hostname, or hostname: in Compose)"
              .formatted(name, name.replace('_', '-')));
    }
    if (!LABELS.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "member name '%s' must be a host name: letters, digits, '-' and '.', as in demo-0. For any other host, such as an IPv6 address, use --peer-host=NAME=HOST"
              .formatted(name));
    }
  }
}
