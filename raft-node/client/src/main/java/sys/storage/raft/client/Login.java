package sys.storage.raft.client;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** A user with a password. */
public record Login(String user, String password) {

  /**
   * Validates the user name.
   *
   * @throws IllegalArgumentException if the name is empty or contains a colon, which separates the
   *     name from the password in Basic authentication
   */
  public Login {
    if (user.isEmpty() || user.indexOf(':') >= 0) {
      throw new IllegalArgumentException("user name '%s' must not contain a colon".formatted(user));
    }
  }

  /** Returns the value of the {@code Authorization} request header. */
  public String authorization() {
    byte[] text = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(text);
  }

  /** Omits the password. */
  @Override
  public String toString() {
    return "Login[user=" + user + "]";
  }
}
