package sys.storage.raft.engine.resources.memory;

/** Thrown when a request cannot get memory. The message names the limit. */
public final class MemoryExhaustedException extends RuntimeException {

  private static final long serialVersionUID = 1;

  MemoryExhaustedException(String message) {
    super(message, null, false, false);
  }
}
