package sys.storage.raft.server.admin.adminapi;

import io.javalin.http.Context;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.admin.RootPassword;
import sys.storage.raft.client.tls.UnusableFileException;
import sys.storage.raft.client.tls.UnusableFileException.Reason;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.resources.fallback.BoundedIo;
import sys.storage.raft.server.clients.entrance.Guesses;
import sys.storage.raft.tls.FileWatch;

/**
 * Holds the secrets of the admin API, and checks those of callers. The secrets file is read on
 * every call, so a new secret takes effect at once. While the file is unusable or hangs, the
 * secrets that were last read stay valid.
 */
public final class AdminAuthenticator implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(AdminAuthenticator.class);

  private final Optional<Path> file;
  private final Guesses guesses;

  /** The contents of a pipe, such as {@code <(command)}, which can be read only once. */
  private final Optional<String> piped;

  private final FileWatch watch = new FileWatch("the admin secrets were rejected: ", this::reload);
  private final BoundedIo io = new BoundedIo("--admin-secrets");
  private volatile AdminSecrets known = AdminSecrets.NONE;

  /**
   * Creates the authenticator.
   *
   * @param file the file with the secrets, one per line
   * @param root takes the place of a missing file
   */
  public AdminAuthenticator(Optional<Path> file, Optional<RootPassword> root) {
    this.file = file;
    this.piped = file.flatMap(FileWatch::readPipe);
    this.guesses = file.isEmpty() && root.isPresent() ? Guesses.ofPassword() : Guesses.UNLIMITED;
    if (file.isEmpty()) {
      known = root.map(RootPassword::asSecret).orElse(AdminSecrets.NONE);
    } else if (tryReload().values().isEmpty()) {
      log.warn(
          "the admin API is closed until {} contains a secret: one per line, each with 16 to 512"
              + " letters, digits or characters from -._~+/",
          file.get());
    }
    file.ifPresent(_ -> watch.start());
  }

  /**
   * Returns the secrets that were last read, with which this member calls others. Does not block.
   */
  public AdminSecrets secrets() {
    return known;
  }

  private AdminSecrets freshSecrets() {
    try {
      return io.call(this::tryReload);
    } catch (IOException _) {
      return known;
    }
  }

  private AdminSecrets tryReload() {
    try {
      reload();
    } catch (UnusableFileException _) {
      // The watch reports the problem.
    }
    return known;
  }

  /** Synchronized, so that a slow reader cannot bring back a secret that was removed. */
  private synchronized void reload() throws UnusableFileException {
    if (file.isPresent()) {
      known = read(file.get());
    }
  }

  private AdminSecrets read(Path file) throws UnusableFileException {
    AdminSecrets found;
    try {
      found = AdminSecrets.of(piped.isPresent() ? piped.get() : FileWatch.read(file));
    } catch (IllegalArgumentException e) {
      throw new UnusableFileException(
          file.toString(), Reason.INVALID, "is invalid: " + e.getMessage());
    }
    if (found.values().isEmpty()) {
      throw new UnusableFileException(
          file.toString(), Reason.INVALID, "is empty: write one secret per line");
    }
    return found;
  }

  /** Returns why the secrets file cannot be used. Does not block. */
  public Optional<UnusableFileException> problem() {
    return watch.problem();
  }

  /** Returns the limit on guesses, which the admin and peer ports share. */
  public Guesses guesses() {
    return guesses;
  }

  boolean hasFile() {
    return file.isPresent();
  }

  /** Returns whether a request carries one of the secrets. May block. */
  boolean knows(Context request) {
    AdminSecrets secrets = file.isPresent() ? freshSecrets() : known;
    if (secrets.values().isEmpty() && file.isPresent()) {
      throw ProblemException.unauthorized(
          "the admin API of this member is closed: %s contains no secret yet"
              .formatted(file.get()));
    }
    String[] words =
        Optional.ofNullable(request.header(AdminSecrets.HEADER)).orElse("").split(" ", 2);
    return words.length == 2
        && words[0].equalsIgnoreCase(AdminSecrets.SCHEME)
        && guesses.judge(request.ip(), 1, () -> secrets.contain(words[1].strip()));
  }

  @Override
  public void close() {
    watch.close();
  }
}
