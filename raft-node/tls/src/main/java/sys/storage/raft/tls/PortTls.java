package sys.storage.raft.tls;

/**
 * The TLS configuration of one port.
 *
 * @param callers the kind of callers that the port serves
 */
public record PortTls(NodeTls node, CallerKind callers) {

  /** Creates a server engine for an incoming connection. */
  public VerifyingEngine engine() {
    return node.callOf(callers);
  }

  /** Returns whether this port rejects requests without a certificate, except health checks. */
  public boolean asksClients() {
    return callers == CallerKind.CLIENTS && node.asksClients();
  }

  /** Returns whether this port rejects plain-text requests, except health checks. */
  public boolean refusesPlainText() {
    return node.isRequired();
  }

  /**
   * Returns whether kubelets probe this port, which must then accept health checks in plain text.
   * Probes avoid TLS because a kubelet opens a new connection every second, and a handshake takes
   * tens of milliseconds on a JVM that has just started. With TLS probes, members that start
   * together would have no CPU time for anything else.
   */
  public boolean answersKubelets() {
    return callers == CallerKind.CLIENTS;
  }
}
