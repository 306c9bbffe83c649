package sys.storage.harness.lab.members.stranger;

import java.net.URI;
import sys.storage.harness.patience.FreePorts;

/** Where a member listens. */
record Ports(String host, int client, int etcd, int admin, int peer) {

  static Ports ofPod(String address) {
    return new Ports(address, 8080, 2379, 9090, 9000);
  }

  static Ports free() {
    return new Ports(
        "127.0.0.1", FreePorts.next(), FreePorts.next(), FreePorts.next(), FreePorts.next());
  }

  URI uri(String scheme, int port, String path) {
    return URI.create("%s://%s:%d%s".formatted(scheme, host, port, path));
  }
}
