package sys.storage.raft.client;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** A user with a password. */
public record Login(String user, String password) {

  /**
   * @throws IllegalArgumentException when the name is empty or has a colon, which ends it
   */
  public Login {
    if (user.isEmpty() || user.indexOf(':') >= 0) {
      throw new IllegalArgumentException("user name '%s' must not contain a colon".formatted(user));
    }
  }

  /** The value of a request's header {@code Authorization}. */
  public String authorization() {
    byte[] text = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(text);
  }

  /** Shows no password. */
  @Override
  public String toString() {
    return "Login[user=" + user + "]";
  }
}
