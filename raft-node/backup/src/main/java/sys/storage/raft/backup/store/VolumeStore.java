package sys.storage.raft.backup.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.disk.DiskTrouble;
import sys.storage.raft.disk.PrivateFiles;

/** Stores backups in a directory, usually on a mounted volume. */
public final class VolumeStore implements BackupStore {

  private static final Logger log = LoggerFactory.getLogger(VolumeStore.class);

  /**
   * The suffix of a file that is being written. Each upload has its own file, because two archivers
   * may write the same name at once.
   */
  private static final String PARTIAL = ".partial";

  /**
   * The file is synced after every write of this many bytes, because a single fsync of a whole
   * backup would delay the log writes of a member on the same disk.
   */
  private static final int SYNC_BYTES = 256 << 10;

  private static final int LARGE_BYTES = 4 << 20;

  private final Path root;

  /**
   * Opens the store.
   *
   * @param root must already exist, so that no backup is written when the volume is not mounted
   */
  public VolumeStore(Path root) throws StoreException {
    this.root = root;
    if (!Files.isDirectory(root)) {
      throw new StoreException(
          root + ": no such directory", new NoSuchFileException(root.toString()));
    }
  }

  private interface Call<T> {
    T run() throws IOException;
  }

  private static <T> T told(Call<T> call) throws StoreException {
    try {
      return call.run();
    } catch (IOException e) {
      StoreException.Kind kind =
          switch (e) {
            case NoSuchFileException _ -> StoreException.Kind.MISSING;
            case AccessDeniedException _ -> StoreException.Kind.REFUSED;
            default -> StoreException.Kind.FAILED;
          };
      throw new StoreException(kind, DiskTrouble.of(e), e);
    }
  }

  @Override
  public Upload create(String name) throws StoreException {
    Path path = root.resolve(name);
    return told(() -> {
      PrivateFiles.createDirectories(Objects.requireNonNull(path.getParent()));
      Path partial = path.resolveSibling(path.getFileName() + "." + UUID.randomUUID() + PARTIAL);
      return new FileUpload(
          path,
          partial,
          PrivateFiles.open(
              partial,
              StandardOpenOption.CREATE,
              StandardOpenOption.WRITE,
              StandardOpenOption.TRUNCATE_EXISTING));
    });
  }

  @Override
  public OptionalLong size(String name) throws StoreException {
    return told(() -> {
      try {
        Path file = root.resolve(name);
        return Files.isDirectory(file) ? OptionalLong.empty() : OptionalLong.of(Files.size(file));
      } catch (NoSuchFileException _) {
        return OptionalLong.empty();
      }
    });
  }

  @Override
  public byte[] read(String name, long offset, int length) throws StoreException {
    return told(() -> {
      ByteBuffer buffer = ByteBuffer.allocate(length);
      try (FileChannel file = FileChannel.open(root.resolve(name))) {
        while (buffer.hasRemaining() && file.read(buffer, offset + buffer.position()) >= 0) {
          // Read until the buffer is full or the file ends.
        }
      }
      return Arrays.copyOf(buffer.array(), buffer.position());
    });
  }

  @Override
  public SortedMap<String, Listed> files(String directory) throws StoreException {
    var found = new TreeMap<String, Listed>();
    for (Path file : paths(root.resolve(directory))) {
      String name = directory + "/" + file.getFileName();
      if (!name.endsWith(PARTIAL)) {
        told(() -> listed(file)).ifPresent(it -> found.put(name, it));
      }
    }
    return found;
  }

  @Override
  public SortedSet<String> folders() throws StoreException {
    return paths(root).stream()
        .filter(Files::isDirectory)
        .map(it -> String.valueOf(it.getFileName()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Optional<Listed> listed(Path file) throws IOException {
    try {
      BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
      return Optional.of(new Listed(found.size(), found.lastModifiedTime().toInstant()));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  private static List<Path> paths(Path directory) throws StoreException {
    return told(() -> {
      try (Stream<Path> files = Files.list(directory)) {
        return files.toList();
      } catch (NoSuchFileException _) {
        return List.of();
      }
    });
  }

  @Override
  public void deleteAbandoned(String directory) throws StoreException {
    long before = Instant.now().minus(Duration.ofDays(1)).toEpochMilli();
    for (Path file : paths(root.resolve(directory))) {
      long modified = file.toString().endsWith(PARTIAL) ? file.toFile().lastModified() : 0;
      if (modified > 0 && modified < before) {
        var _ = told(() -> Files.deleteIfExists(file));
      }
    }
  }

  @Override
  public void delete(String name) throws StoreException {
    var _ = told(() -> Files.deleteIfExists(root.resolve(name)));
  }

  @Override
  public String describe() {
    return root.toString();
  }

  @Override
  public void close() {}

  private static final class FileUpload implements Upload {

    private final Path path;
    private final Path partial;
    private final FileChannel file;

    private FileUpload(Path path, Path partial, FileChannel file) {
      this.path = path;
      this.partial = partial;
      this.file = file;
    }

    @Override
    public void write(byte[] bytes) throws StoreException {
      if (bytes.length >= LARGE_BYTES && told(file::position) == 0) {
        deleteOtherAttempts();
      }
      var _ =
          told(() -> {
            for (ByteBuffer left = ByteBuffer.wrap(bytes); left.hasRemaining(); ) {
              int written = file.write(left.slice().limit(Math.min(left.remaining(), SYNC_BYTES)));
              left.position(left.position() + written);
              file.force(false);
            }
            return path;
          });
    }

    /**
     * Frees the space of killed attempts at a large file. An attempt that is still running fails.
     * Small files are left to {@link VolumeStore#deleteAbandoned}, which saves a listing for each.
     */
    private void deleteOtherAttempts() throws StoreException {
      for (Path other : paths(Objects.requireNonNull(path.getParent()))) {
        String name = other.getFileName().toString();
        if (name.startsWith(path.getFileName() + ".")
            && name.endsWith(PARTIAL)
            && !other.equals(partial)) {
          var _ = told(() -> Files.deleteIfExists(other));
        }
      }
    }

    @Override
    public void finish() throws StoreException {
      var _ =
          told(() -> {
            file.force(true);
            file.close();
            Files.move(partial, path, StandardCopyOption.ATOMIC_MOVE);
            try (FileChannel directory = FileChannel.open(path.getParent())) {
              directory.force(true);
            }
            return path;
          });
    }

    @Override
    public void close() {
      try {
        file.close();
        Files.deleteIfExists(partial);
      } catch (IOException e) {
        log.warn("cannot delete {}: {}", partial, DiskTrouble.of(e));
      }
    }
  }
}
