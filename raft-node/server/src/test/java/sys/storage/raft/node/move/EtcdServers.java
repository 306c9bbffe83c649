package sys.storage.raft.node.move;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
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
      site.run(etcdutl, identity(host), "snapshot", "restore", file.toString());
    }
  }

  @Override
  Closeable start(String host) throws IOException {
    var flags = new ArrayList<>(identity(host));
    flags.add("--listen-peer-urls=" + peerUrl(host));
    flags.add("--listen-client-urls=" + site.url(host, port));
    flags.add("--advertise-client-urls=" + site.url(host, advertisedPort()));
    flags.add("--bcrypt-cost=4");
    if (site.plan.secure()) {
      flags.add("--cert-file=" + site.tls.resolve("tls.crt"));
      flags.add("--key-file=" + site.tls.resolve("tls.key"));
      flags.add("--trusted-ca-file=" + site.tls.resolve("ca.crt"));
      flags.add("--client-cert-auth");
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

  private List<String> identity(String host) {
    return List.of(
        "--name=" + host,
        "--data-dir=" + dataDirectory(host),
        "--initial-advertise-peer-urls=" + peerUrl(host),
        site.hosts.stream()
            .map(peer -> peer + "=" + peerUrl(peer))
            .collect(Collectors.joining(",", "--initial-cluster=", "")));
  }

  private String peerUrl(String host) {
    return "http://%s:%d".formatted(host, peerPort);
  }
}
