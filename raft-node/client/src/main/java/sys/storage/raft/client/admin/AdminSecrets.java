package sys.storage.raft.client.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The secrets that open the admin API of a node: a caller names one of them. There are two while
 * one takes the place of the other. Their text is never shown.
 *
 * @param values the one to be used first comes first; empty: nothing is asked for
 */
public record AdminSecrets(List<String> values) {

  /** For nodes that ask for none. */
  public static final AdminSecrets NONE = new AdminSecrets(List.of());

  /** The header that carries a secret, after the word {@link #SCHEME}. */
  public static final String HEADER = "Authorization";

  public static final String SCHEME = "Bearer";

  /** What a header can carry (RFC 6750), and too long to be guessed. */
  private static final Pattern VALID = Pattern.compile("[A-Za-z0-9._~+/-]{16,512}=*");

  /**
   * @throws IllegalArgumentException when one is too short or has other characters
   */
  public AdminSecrets {
    values = List.copyOf(values);
    if (!values.stream().allMatch(value -> VALID.matcher(value).matches())) {
      throw new IllegalArgumentException(
          "an admin API secret must consist of 16 to 512 letters, digits or characters from -._~+/");
    }
  }

  /**
   * Reads them as they stand in the file that a node is given: one a line.
   *
   * @throws IllegalArgumentException when one is too short or has other characters
   */
  public static AdminSecrets of(String lines) {
    return new AdminSecrets(
        lines.lines().map(String::strip).filter(line -> !line.isEmpty()).toList());
  }

  /** Whether the text is one of them; takes as long for a near miss as for any other. */
  public boolean contain(String text) {
    boolean found = false;
    for (String value : values) {
      found |= MessageDigest.isEqual(value.getBytes(UTF_8), text.getBytes(UTF_8));
    }
    return found;
  }

  @Override
  public String toString() {
    return values.size() + " secrets";
  }
}
