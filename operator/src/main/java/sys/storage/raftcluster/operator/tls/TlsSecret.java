package sys.storage.raftcluster.operator.tls;

import sys.storage.raftcluster.operator.workload.Names;

/** The Secrets that the operator keeps for TLS, in the order in which they are created. */
public enum TlsSecret {
  /** Holds the signing key. No pod mounts this Secret. */
  AUTHORITY,
  /**
   * Holds the key for the certificates of RaftUsers, which must not be able to certify a member.
   */
  USER_AUTHORITY,
  /** Holds the files that the members mount. */
  MEMBERS;

  public String nameIn(Names names) {
    return switch (this) {
      case AUTHORITY -> names.authoritySecret();
      case USER_AUTHORITY -> names.userAuthoritySecret();
      case MEMBERS -> names.tlsSecret();
    };
  }
}
