package sys.storage.raft.node.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raft.client.tls.TlsFiles;

/**
 * The attributes of the TLS files, which reveal a change without reading the files. Kubernetes
 * updates the files by swapping a symbolic link to their directory, so each path then refers to a
 * different file.
 *
 * @param files the attributes of each file in {@link TlsFiles}, in a fixed order
 */
record TlsFileAttributes(List<Optional<State>> files) {

  /**
   * The attributes of one file.
   *
   * @param file the file system's key for the file (its inode on Linux), which changes when the
   *     path refers to a different file
   */
  record State(long modifiedMillis, long bytes, String file) {}

  static TlsFileAttributes of(Path directory) {
    return new TlsFileAttributes(
        Stream.of(
                TlsFiles.CERTIFICATE,
                TlsFiles.KEY,
                TlsFiles.AUTHORITY,
                TlsFiles.MODE,
                TlsFiles.CLIENT_CERTIFICATES)
            .map(name -> state(directory.resolve(name)))
            .toList());
  }

  private static Optional<State> state(Path file) {
    try {
      var found = Files.readAttributes(file, BasicFileAttributes.class);
      return Optional.of(
          new State(
              found.lastModifiedTime().toMillis(), found.size(), String.valueOf(found.fileKey())));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
