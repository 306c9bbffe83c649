package sys.storage.raft.node.admin;

import io.javalin.http.Context;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.node.http.ProblemException;

/**
 * Lets through to the admin API who names its secret. The file is read at each call, so that a new
 * secret counts at once; while it cannot be read, those that it held last do.
 */
public final class AdminGate {

  private static final Logger log = LoggerFactory.getLogger(AdminGate.class);

  private final Optional<Path> file;
  private volatile AdminSecrets known = AdminSecrets.NONE;

  /**
   * @param file with the secrets, one a line; empty: whoever reaches the port may call
   */
  public AdminGate(Optional<Path> file) {
    this.file = file;
    if (file.isEmpty()) {
      log.warn(
          "the admin API is open: anyone who can reach its port can reconfigure or destroy the"
              + " cluster. Protect it with --admin-secrets");
    } else if (secrets().values().isEmpty()) {
      log.warn(
          "the admin API is closed until {} contains a secret: one per line, each with 16 to 512"
              + " letters, digits or characters from -._~+/",
          file.get());
    }
  }

  /** What other members are called with. */
  AdminSecrets secrets() {
    if (file.isPresent()) {
      try {
        AdminSecrets found = AdminSecrets.of(Files.readString(file.get()));
        if (!found.values().isEmpty()) {
          known = found;
        }
      } catch (IOException | IllegalArgumentException e) {
        log.debug("cannot reload the secrets from {}: {}", file.get(), e.toString());
      }
    }
    return known;
  }

  /**
   * Looks at a request before its route does.
   *
   * @throws ProblemException when it names no secret that holds
   */
  void check(Context request) {
    if (file.isEmpty()) {
      return;
    }
    AdminSecrets secrets = secrets();
    if (secrets.values().isEmpty()) {
      throw ProblemException.unauthorized(
          "the admin API of this member is closed: %s contains no secret yet"
              .formatted(file.get()));
    }
    String[] words =
        Optional.ofNullable(request.header(AdminSecrets.HEADER)).orElse("").split(" ", 2);
    if (words.length < 2
        || !words[0].equalsIgnoreCase(AdminSecrets.SCHEME)
        || !secrets.contain(words[1].strip())) {
      throw ProblemException.unauthorized(
          "the admin API requires a secret: send the header '%s: %s SECRET'"
              .formatted(AdminSecrets.HEADER, AdminSecrets.SCHEME));
    }
  }
}
