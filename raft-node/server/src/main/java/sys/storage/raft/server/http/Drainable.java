package sys.storage.raft.server.http;

/** A port that can send its clients to other members without failing a request. Thread-safe. */
public interface Drainable {

  /**
   * Stops listening, tells each connection to leave, and ends the calls that would wait forever.
   * Requests that still arrive on an open connection are answered. Call this once.
   */
  void sendClientsAway();

  /** Returns whether no request is in progress, so that closing the port would fail none. */
  boolean isDrained();
}
