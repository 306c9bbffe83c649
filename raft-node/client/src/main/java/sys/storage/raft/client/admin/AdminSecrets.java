package sys.storage.raft.client.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.List;
import java.util.regex.Pattern;
import sys.storage.raft.client.settings.UserText;

/**
 * The secrets that grant access to a member's admin API. A caller presents one of them. There are
 * two during a rotation. Neither {@code toString} nor an error message reveals them.
 *
 * @param values the secrets, with the preferred one first; empty if no secret is required
 */
public record AdminSecrets(List<String> values) {

  /** No secrets, for members that require none. */
  public static final AdminSecrets NONE = new AdminSecrets(List.of());

  /** The header that carries a secret, after the word {@link #SCHEME}. */
  public static final String HEADER = "Authorization";

  public static final String SCHEME = "Bearer";

  /** The characters that RFC 6750 allows in a bearer token, and a length that prevents guessing. */
  private static final Pattern VALID = Pattern.compile("[A-Za-z0-9._~+/-]{16,512}=*");

  /**
   * Validates the secrets.
   *
   * @throws IllegalArgumentException unless each secret has 16 to 512 valid characters
   */
  public AdminSecrets {
    values = List.copyOf(values);
    if (!values.stream().allMatch(value -> VALID.matcher(value).matches())) {
      throw new IllegalArgumentException(
          "an admin API secret must consist of 16 to 512 letters, digits or characters from -._~+/");
    }
  }

  /**
   * Parses the contents of a member's secrets file, which has one secret per line.
   *
   * @throws IllegalArgumentException unless each secret has 16 to 512 valid characters
   */
  public static AdminSecrets of(String lines) {
    return new AdminSecrets(
        UserText.checked("the list of admin secrets", lines)
            .lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty())
            .map(line -> UserText.unquoted("an admin secret", line))
            .toList());
  }

  /** Returns whether the text is one of the secrets. The comparison takes constant time. */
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
