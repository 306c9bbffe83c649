package sys.storage.raft.server.clients.entrance;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Set;

/**
 * What all ports of a member have in common.
 *
 * @param trustsLoopback whether a connection from the member's own loopback address is root's
 * @param loginAdvice tells a refused client where its credentials are
 */
public record Entrance(
    String bindAddress, OtherSites otherSites, boolean trustsLoopback, String loginAdvice) {

  /** For a port that only this machine can reach, and that trusts no client. */
  public static final Entrance LOOPBACK =
      new Entrance(
          "127.0.0.1", new OtherSites(Set.of(), false), false, "Ask its owner for a login");

  /**
   * Returns whether a connection to a client port may use plain text, and is root unless it shows
   * credentials. That is so for {@code kubectl port-forward}, whose user Kubernetes has checked.
   *
   * <p>A loopback source alone is not enough, because Istio delivers the connections of strangers
   * from 127.0.0.6 to the pod's address.
   */
  public boolean trusts(SocketAddress client, SocketAddress server) {
    return trustsLoopback
        && client instanceof InetSocketAddress from
        && server instanceof InetSocketAddress to
        && to.getAddress().isLoopbackAddress()
        && to.getAddress().equals(from.getAddress());
  }

  public Entrance withoutTrust() {
    return new Entrance(bindAddress, otherSites, false, loginAdvice);
  }

  /** Returns the refusal of plain text on a client port. */
  public String tlsRequired() {
    return "this member requires TLS for everything except health checks: use an https URL. "
        + loginAdvice;
  }
}
