package sys.storage.raft.server.peers.transport;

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
   * The Kubernetes namespace in which the node runs, or an empty value if that is unknown. See
   * {@link CopiedMemberGuard}.
   */
  static final String PLACE = "X-Raft-Place";

  /** A random id that the process generates at startup. */
  static final String PROCESS = "X-Raft-Process";

  /**
   * How long the connecting member promises not to vote for another candidate after it has received
   * a heartbeat. The leader's lease relies on this promise, which applies to every heartbeat
   * response on the connection.
   */
  static final String PROMISED = "X-Raft-Election-Timeout-Nanos";

  /** A response header with the highest feature level that the member supports. */
  static final String HIGHEST_LEVEL = "X-Raft-Highest-Level";

  /** A response header with the reason why the connection is refused. */
  static final String REFUSED = "X-Raft-Refused";

  /** A request header; see {@link PeerAuthenticator.Handshake}. */
  static final String NONCE = "X-Raft-Nonce";

  /** Proves the admin secret. The listener sends its proof only in answer to a valid one. */
  static final String PROOF = "X-Raft-Proof";

  /** A response header that is present if the member refuses peers without a proof. */
  static final String PROOF_REQUIRED = "X-Raft-Proof-Required";

  /** Tells a caller of 0.6.0 to send WebSocket frames without a mask, as later ones always do. */
  static final String MASK_OPTIONAL = "X-Raft-Mask-Optional";

  /** Tells a peer of 0.6.0 that this side pings or sends receipts; see {@link SilenceWatch}. */
  static final String KEEPS_ALIVE = "X-Raft-Keeps-Alive";

  private HandshakeHeaders() {}
}
