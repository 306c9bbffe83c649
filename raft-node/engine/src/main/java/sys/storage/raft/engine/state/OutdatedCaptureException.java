package sys.storage.raft.engine.state;

import java.io.IOException;

/** A captured state can no longer be read. Nothing is broken, and a new capture can succeed. */
public final class OutdatedCaptureException extends IOException {

  private static final long serialVersionUID = 1;

  public OutdatedCaptureException(String message) {
    super(message);
  }
}
