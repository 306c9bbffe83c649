package sys.storage.raft.node.tls;

import java.io.IOException;
import java.nio.file.Path;

/** Signals that a TLS file cannot be used. The message names the file and says what to do. */
public final class TlsFilesException extends IOException {

  private static final long serialVersionUID = 1;

  TlsFilesException(Path file, String problem) {
    super("%s %s".formatted(file, problem));
  }
}
