package sys.storage.raft.tools.move;

import com.google.common.collect.Maps;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sys.storage.harness.fixtures.EtcdFlags;
import sys.storage.harness.patience.FreePorts;

/** A real etcd cluster. */
final class EtcdServers extends Servers {
  private final Path program;
  private final int peerPort;

  /** If present, the members reach etcd only through this, and etcd advertises its port. */
  private final Optional<Gateway> gateway;

  EtcdServers(Site site, String name, Path program, int port, Optional<Gateway> gateway) {
    this(site, name, program, port, gateway, FreePorts.next());
  }

  private EtcdServers(
      Site site, String name, Path program, int port, Optional<Gateway> gateway, int peerPort) {
    super(site, name, port);
    this.program = program;
    this.gateway = gateway;
    this.peerPort = peerPort;
  }

  /**
   * Returns another etcd with the same cluster ID and advertised URLs, which the clients do not
   * reach.
   */
  EtcdServers twin(Path otherProgram) {
    return new EtcdServers(site, "twin", otherProgram, FreePorts.next(), gateway, peerPort);
  }

  List<String> clientFlags() {
    return site.clientFlags(site.hosts, advertisedPort());
  }

  private int advertisedPort() {
    return gateway.map(it -> it.port).orElse(port);
  }

  void restore(Path etcdutl, Path file) throws IOException {
    for (String host : site.hosts) {
      site.run(
          etcdutl,
          EtcdFlags.identity(host, dataDirectory(host), peers()),
          "snapshot",
          "restore",
          file.toString());
    }
  }

  @Override
  Closeable start(String host) throws IOException {
    List<String> flags = EtcdFlags.member(host, dataDirectory(host), peers(), site.url(host, port));
    flags.add("--advertise-client-urls=" + site.url(host, advertisedPort()));
    flags.add("--bcrypt-cost=4");
    if (site.plan.secure()) {
      flags.addAll(EtcdFlags.clientTls(site.tls));
    }
    flags.addAll(extraFlags);
    Closeable process = spawn(host, program, flags);
    if (gateway.isPresent()) {
      gateway.get().open(host, port);
    }
    return () -> {
      process.close();
      gateway.ifPresent(it -> it.refuse(host));
    };
  }

  private Map<String, String> peers() {
    return Maps.toMap(site.hosts, host -> "http://%s:%d".formatted(host, peerPort));
  }
}
