package sys.storage.harness.bench;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import sys.storage.harness.fixtures.TcpProxy;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.raft.client.admin.StandbyStatus;

/**
 * A cluster, and the slow link through which the other cluster reaches it.
 *
 * @param link passes each connection to a ready member, as a Service does
 */
record Region(Site site, TcpProxy link, Duration roundTrip) implements AutoCloseable {

  /** Waits for the voters, because the link listens only on the address that routes to them. */
  static Region of(Site site, Duration roundTrip) throws IOException {
    site.awaitVoters();
    URI member = site.members().apiAddresses().getFirst();
    if (!member.getScheme().equals("http")) {
      throw new StepFailed("bench standby does not support TLS: remove spec.tls from --resource");
    }
    try (var route = new DatagramSocket()) {
      // This only looks up the route, and sends nothing.
      route.connect(socketAddress(member));
      InetAddress local = route.getLocalAddress();
      return new Region(site, new TcpProxy(local, roundTrip, () -> readyMember(site)), roundTrip);
    }
  }

  private static Optional<InetSocketAddress> readyMember(Site site) {
    try {
      List<URI> ready = site.apiAddresses(Site.ready(site.cluster().pods()));
      return ready.isEmpty()
          ? Optional.empty()
          : Optional.of(
              socketAddress(ready.get(ThreadLocalRandom.current().nextInt(ready.size()))));
    } catch (KubernetesClientException _) {
      // The other cluster will connect again.
      return Optional.empty();
    }
  }

  private static InetSocketAddress socketAddress(URI member) {
    return new InetSocketAddress(member.getHost(), member.getPort());
  }

  /** Edits a spec so that it describes a standby of this cluster. */
  void nameAsPrimary(ObjectNode spec) {
    // The benchmark stops the primary itself, and must not measure a confirmation.
    spec.putObject("replicaOf")
        .put("promotion", "automatic")
        .putArray("endpoints")
        .add(link.endpoint().toString());
  }

  /** Makes this cluster the standby of another one, and waits until it has caught up. */
  StandbyStatus follow(Region primary) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    primary.nameAsPrimary(patch.putObject("spec"));
    site.cluster().patch(patch.toString());
    return awaitReplicating();
  }

  /** Waits until this standby copies the log and is only a moment behind. */
  StandbyStatus awaitReplicating() {
    long closeMillis = 1_000 + 4 * roundTrip.toMillis();
    return site.awaitRole(
        "replicating",
        status ->
            status.role().equals(StandbyStatus.STANDBY)
                && status
                    .copying()
                    .filter(copying -> copying.state().equals(StandbyStatus.Copying.FOLLOWING))
                    .flatMap(StandbyStatus.Copying::delayMillis)
                    .filter(millis -> millis < closeMillis)
                    .isPresent());
  }

  /** Promotes this standby, and waits until it is the primary. */
  StandbyStatus.Promotion promote() {
    site.cluster().patch("{\"spec\":{\"replicaOf\":null}}");
    return site.awaitRole(
            "promoted",
            status -> status.role().equals(StandbyStatus.PRIMARY) && status.promotion().isPresent())
        .promotion()
        .orElseThrow();
  }

  List<URI> endpoints() {
    return site.members().apiAddresses();
  }

  /** Closes the link. The site stays open. */
  @Override
  public void close() {
    link.close();
  }
}
