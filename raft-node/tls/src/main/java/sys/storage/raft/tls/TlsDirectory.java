package sys.storage.raft.tls;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sys.storage.raft.client.tls.MemberCredentials;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.client.tls.UnusableFileException;

/**
 * The contents of a member's TLS directory at one moment.
 *
 * @param files the text of each existing file, keyed by its name
 */
record TlsDirectory(Path path, Map<String, String> files) {

  private static final List<String> OPTIONAL_FILES =
      List.of(TlsFiles.CLIENT_AUTHORITY, TlsFiles.MODE, TlsFiles.CLIENT_CERTIFICATES);

  static TlsDirectory read(Path path) throws UnusableFileException {
    var files = new HashMap<String, String>();
    for (String name : MemberCredentials.REQUIRED_FILES) {
      files.put(name, FileWatch.read(path.resolve(name)));
    }
    for (String name : OPTIONAL_FILES) {
      // A file whose existence is unknown must not turn its setting off.
      if (!Files.notExists(path.resolve(name))) {
        files.put(name, FileWatch.read(path.resolve(name)));
      }
    }
    return new TlsDirectory(path, Map.copyOf(files));
  }

  /** Omits the files, because one of them is the private key. */
  @Override
  public String toString() {
    return path.toString();
  }
}
