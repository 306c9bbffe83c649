package sys.storage.raft.tls;

import javax.net.ssl.SSLParameters;

/** The kinds of callers of a port, which determine whether it asks for a client certificate. */
public enum CallerKind {
  /** Other members, which must always present a certificate. */
  MEMBERS,

  /**
   * Callers of the admin API. The handshake requires no certificate, because a secret can take its
   * place.
   */
  ADMINISTRATORS,

  /**
   * HTTP clients and kubelets. The handshake never requires a certificate, because kubelets probe
   * health without one.
   */
  CLIENTS,

  /** Clients of etcd's API. */
  ETCD_CLIENTS;

  void ask(SSLParameters parameters, boolean clientCertificates) {
    switch (this) {
      case MEMBERS -> parameters.setNeedClientAuth(true);
      case ADMINISTRATORS -> parameters.setWantClientAuth(true);
      case CLIENTS -> parameters.setWantClientAuth(clientCertificates);
      case ETCD_CLIENTS -> parameters.setNeedClientAuth(clientCertificates);
    }
  }
}
