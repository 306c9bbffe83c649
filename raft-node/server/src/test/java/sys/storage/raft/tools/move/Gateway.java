package sys.storage.raft.tools.move;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import sys.storage.harness.fixtures.TcpProxy;
import sys.storage.harness.patience.FreePorts;

/** A second port on each host that leads to a store, as a load balancer or a network does. */
final class Gateway implements Closeable {
  final int port = FreePorts.next();

  private final Map<String, TcpProxy> proxies = new HashMap<>();
  private volatile int targetPort;
  private boolean partitioned;

  void open(String host, int target) throws IOException {
    targetPort = target;
    if (!proxies.containsKey(host)) {
      proxies.put(
          host,
          new TcpProxy(
              new InetSocketAddress(host, port),
              Duration.ZERO,
              () -> Optional.of(new InetSocketAddress(host, targetPort))));
    }
  }

  /** Leads new connections to these servers. */
  void leadTo(Servers servers) throws IOException {
    for (String host : servers.site.hosts) {
      open(host, servers.port);
    }
  }

  /** Refuses connections as the host of a killed server does, unless a partition hides that. */
  void refuse(String host) {
    if (!partitioned) {
      Optional.ofNullable(proxies.remove(host)).ifPresent(TcpProxy::close);
    }
  }

  void partition() {
    partitioned = true;
    proxies.values().forEach(TcpProxy::freeze);
  }

  void heal() {
    partitioned = false;
    proxies.values().forEach(TcpProxy::restore);
  }

  @Override
  public void close() {
    proxies.values().forEach(TcpProxy::close);
    proxies.clear();
  }
}
