package sys.storage.raft.node.move;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import sys.storage.harness.patience.FreePorts;

/** A real etcd cluster. */
final class EtcdServers extends Servers {
  private final Path program;
  private final int peerPort = FreePorts.next();

  EtcdServers(Site site, String name, Path program, int port) {
    super(site, name, port);
    this.program = program;
  }

  List<String> clientFlags() {
    return site.clientFlags(site.hosts, port);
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
    flags.add("--advertise-client-urls=" + site.url(host, port));
    flags.add("--bcrypt-cost=4");
    if (site.plan.secure()) {
      flags.add("--cert-file=" + site.tls.resolve("tls.crt"));
      flags.add("--key-file=" + site.tls.resolve("tls.key"));
      flags.add("--trusted-ca-file=" + site.tls.resolve("ca.crt"));
      flags.add("--client-cert-auth");
    }
    return spawn(host, program, flags);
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
