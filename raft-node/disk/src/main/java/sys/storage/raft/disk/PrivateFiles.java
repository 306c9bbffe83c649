package sys.storage.raft.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Creates files and directories that other users cannot read. A directory with the set-group-ID bit
 * is meant to be shared, so its group keeps the access that the umask allows. Kubernetes sets that
 * bit on the volumes of a pod with {@code fsGroup}.
 */
public final class PrivateFiles {
  private static final int SET_GROUP_ID = 02000;

  private PrivateFiles() {}

  /** Opens a file. An existing file keeps its permissions. */
  public static FileChannel open(Path file, OpenOption... options) throws IOException {
    return FileChannel.open(file, Set.of(options), permissions(file, "rw-"));
  }

  /** Creates a directory and its missing parents. */
  public static void createDirectories(Path directory) throws IOException {
    Files.createDirectories(directory, permissions(directory, "rwx"));
  }

  private static FileAttribute<?>[] permissions(Path path, String access) throws IOException {
    if (!path.getFileSystem().supportedFileAttributeViews().contains("unix")) {
      return new FileAttribute<?>[0];
    }
    String group = isInSharedDirectory(path) ? access : "---";
    return new FileAttribute<?>[] {
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(access + group + "---"))
    };
  }

  private static boolean isInSharedDirectory(Path path) throws IOException {
    Path parent = path.toAbsolutePath().getParent();
    while (parent != null && !Files.exists(parent)) {
      parent = parent.getParent();
    }
    return parent != null && ((int) Files.getAttribute(parent, "unix:mode") & SET_GROUP_ID) != 0;
  }
}
