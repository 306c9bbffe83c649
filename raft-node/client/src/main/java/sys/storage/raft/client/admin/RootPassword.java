package sys.storage.raft.client.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sys.storage.raft.client.settings.UserText;

/**
 * The password of the user root, as a member or a command gets it outside Kubernetes. It doubles as
 * the admin secret where no other is given, so that this one setting protects every port.
 */
public record RootPassword(String text) {

  /** Has no flag, because other users of a machine can read its command lines. */
  public static final String VARIABLE = "RAFT_ROOT_PASSWORD";

  private static final String SECRET_PREFIX = "root-password.";

  /**
   * Returns the password from the file or from {@link #VARIABLE}.
   *
   * @param file empty for none
   * @throws IllegalArgumentException with a message for the user
   */
  public static Optional<RootPassword> find(String file, Map<String, String> environment) {
    Optional<String> variable = Optional.ofNullable(environment.get(VARIABLE));
    if (file.isEmpty()) {
      return variable.map(text -> checked(UserText.decode(text.getBytes(UTF_8)), VARIABLE));
    }
    if (variable.isPresent()) {
      throw new IllegalArgumentException(
          "both %s and --root-password-file are set: remove one of them".formatted(VARIABLE));
    }
    try {
      return Optional.of(
          checked(
              UserText.decode(Files.readAllBytes(Path.of(file))), "--root-password-file " + file));
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "--root-password-file %s cannot be read: %s".formatted(file, e), e);
    }
  }

  private static RootPassword checked(String content, String source) {
    return new RootPassword(UserText.unquoted(source, UserText.password(source, content)));
  }

  /** Returns the password in the form of an admin secret. That form does not hide it. */
  public AdminSecrets asSecret() {
    return new AdminSecrets(
        List.of(SECRET_PREFIX + HexFormat.of().formatHex(text.getBytes(UTF_8))));
  }

  /** Reverses {@link #asSecret}. Returns empty for any other secret. */
  public static Optional<RootPassword> inSecret(String secret) {
    if (!secret.startsWith(SECRET_PREFIX)) {
      return Optional.empty();
    }
    try {
      byte[] bytes = HexFormat.of().parseHex(secret, SECRET_PREFIX.length(), secret.length());
      return Optional.of(new RootPassword(new String(bytes, UTF_8)));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  @Override
  public String toString() {
    return "root's password";
  }
}
