package sys.storage.raft.node.transport;

/**
 * Headers of the WebSocket upgrade, which let a node refuse a misdirected connection immediately.
 * Both sides send {@link #PLACE}.
 */
final class HandshakeHeaders {

  static final String PROTOCOL = "X-Raft-Protocol";
  static final String CLUSTER = "X-Raft-Cluster";
  static final String FROM = "X-Raft-From";
  static final String TO = "X-Raft-To";

  /**
   * Where the node runs; the value is empty if that is unknown. Earlier releases do not send this
   * header.
   */
  static final String PLACE = "X-Raft-Place";

  /**
   * A random id that the process generates at startup. Earlier releases do not send this header.
   */
  static final String PROCESS = "X-Raft-Process";

  /**
   * How long after a heartbeat the caller refuses to vote for another candidate. The promise
   * applies to every heartbeat response on the connection. Earlier releases do not send this
   * header.
   */
  static final String PROMISED = "X-Raft-Election-Timeout-Nanos";

  /** A response header with the reason why the connection is refused. */
  static final String REFUSED = "X-Raft-Refused";

  private HandshakeHeaders() {}
}
