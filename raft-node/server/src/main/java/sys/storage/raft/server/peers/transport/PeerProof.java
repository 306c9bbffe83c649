package sys.storage.raft.server.peers.transport;

/** What a peer's answer to a handshake shows about the admin secret. */
enum PeerProof {
  UNREACHABLE,
  MISSING,
  GIVEN,
  /** The peer has given its proof, and requires one from every member. */
  REQUIRED
}
