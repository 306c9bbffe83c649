package sys.storage.raft.engine.storage.directory;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Tells the user what to do about a data directory that cannot be opened. */
final class AccessAdvice {
  private AccessAdvice() {}

  static IOException explain(Path root, FileSystemException failure) {
    String advice;
    if (failure instanceof FileAlreadyExistsException) {
      advice =
          "created: %s is a file; specify a directory with --data-dir".formatted(failure.getFile());
    } else if (failure instanceof AccessDeniedException) {
      // A container's user has no name on the host, so only the numbers help.
      String user = owner(Path.of("/proc/self/")).orElse(System.getProperty("user.name"));
      advice =
          "used: user %s has no access to %s%s; change its owner with chown -R %s (for a container, on the host), run the member as that owner, or specify another directory with --data-dir"
              .formatted(user, failure.getFile(), nearestOwner(Path.of(failure.getFile())), user);
    } else if ("Read-only file system".equals(failure.getReason())) {
      advice =
          "used: it is read-only. Under systemd, add ReadWritePaths=%s to the unit. In a container, mount a writable volume there"
              .formatted(root);
    } else {
      return failure;
    }
    return new IOException("the data directory %s cannot be %s".formatted(root, advice), failure);
  }

  private static String nearestOwner(Path file) {
    for (Path path = file.toAbsolutePath(); path != null; path = path.getParent()) {
      Optional<String> owner = owner(path);
      if (owner.isPresent()) {
        return " (%s belongs to user %s)".formatted(path, owner.get());
      }
    }
    return "";
  }

  private static Optional<String> owner(Path file) {
    try {
      return Optional.of(Files.getAttribute(file, "unix:uid").toString());
    } catch (IOException | UnsupportedOperationException _) {
      return Optional.empty();
    }
  }
}
