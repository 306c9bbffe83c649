package sys.storage.raft.engine.member;

/** Ends the process when continuing could lose acknowledged writes. Any thread may call it. */
public interface FatalErrorHandler {

  /** A write or fsync failed, or data read from the disk is damaged. Does not return. */
  void storageFailed(Throwable cause);

  /**
   * Ends the process so that the next one starts in the role that the data directory records. The
   * member is already stopped. This method returns, and the process ends shortly afterwards, so
   * that the requester gets a response.
   *
   * @param role describes that role for the log
   */
  void restartAs(String role);

  /**
   * Ends the process after an uncaught exception, because the node cannot work without the thread.
   * Does not return, unless the node is already shutting down.
   */
  void threadDied(Thread thread, Throwable cause);

  /** The protocol or the state machine found itself in an impossible state. Does not return. */
  void invariantViolated(Throwable cause);
}
