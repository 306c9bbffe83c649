package sys.storage.raft.server.peers.transport;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.util.Promise;
import org.eclipse.jetty.util.SocketAddressResolver;

/**
 * Resolves hosts through DNS, except for those whose address has been overridden. The request keeps
 * the host name, so the certificate at the new address must still match that name. Thread-safe.
 */
final class OverridingResolver extends SocketAddressResolver.Sync {

  private final Map<String, String> addresses = new ConcurrentHashMap<>();

  /**
   * Overrides the address of a host until {@link #close(String)} is called.
   *
   * @param address an IP address
   */
  void open(String host, String address) {
    addresses.put(host, address);
  }

  void close(String host) {
    addresses.remove(host);
  }

  @Override
  public void resolve(
      String host, int port, Map<String, Object> context, Promise<List<InetSocketAddress>> found) {
    Optional<String> address = Optional.ofNullable(addresses.get(host));
    if (address.isEmpty()) {
      super.resolve(host, port, context, found);
      return;
    }
    try {
      byte[] bytes = InetAddress.ofLiteral(address.get()).getAddress();
      found.succeeded(List.of(new InetSocketAddress(InetAddress.getByAddress(host, bytes), port)));
    } catch (UnknownHostException e) {
      // Cannot happen: the bytes come from a valid address.
      found.failed(e);
    }
  }
}
