package sys.storage.raft.server.peers.transport;

/** Signals that received bytes are not a valid frame of this protocol. */
final class MalformedFrameException extends Exception {

  private static final long serialVersionUID = 1;

  MalformedFrameException(String message) {
    super(message);
  }

  MalformedFrameException(String message, Throwable cause) {
    super(message, cause);
  }
}
