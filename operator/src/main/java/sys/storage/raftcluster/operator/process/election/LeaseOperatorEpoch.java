package sys.storage.raftcluster.operator.process.election;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raftcluster.operator.pass.act.OperatorEpoch;

/**
 * The operator epoch of this process, derived from how often the leader-election Lease has changed
 * hands. The epoch is read once, at the first call, which happens after this process has become
 * leader. A process that loses the Lease exits. An operator that was paused while another took over
 * therefore has the older epoch, and members refuse its calls.
 *
 * <p>The count starts again if the Lease is recreated or moved to another namespace, so the members
 * may already know a higher epoch. This process then raises its epoch above theirs. It first checks
 * that it really holds the Lease, so that a former leader cannot do the same.
 */
public final class LeaseOperatorEpoch implements OperatorEpoch {

  private static final Logger LOG = LoggerFactory.getLogger(LeaseOperatorEpoch.class);
  private static final long UNKNOWN = 0;

  /**
   * How often this process may raise its epoch. Without a limit, two operators with separate Leases
   * would keep raising their epochs above each other's.
   */
  private static final int MOST_RAISES = 5;

  private final KubernetesClient client;
  private final String namespace;
  private final String lease;
  private final String identity;
  private long known = UNKNOWN;
  private int raises;

  /**
   * Creates the epoch without reading the Lease yet.
   *
   * @param identity the identity under which this process holds the Lease
   */
  public LeaseOperatorEpoch(
      KubernetesClient client, String namespace, String lease, String identity) {
    this.client = client;
    this.namespace = namespace;
    this.lease = lease;
    this.identity = identity;
  }

  /**
   * Returns the epoch, and reads the Lease on the first call.
   *
   * @throws IllegalStateException when the Lease does not exist, although this process is leader
   */
  @Override
  public synchronized long getAsLong() {
    if (known == UNKNOWN) {
      Integer transitions =
          read()
              .orElseThrow(() ->
                  new IllegalStateException("there is no Lease %s/%s".formatted(namespace, lease)))
              .getSpec()
              .getLeaseTransitions();
      known = transitions == null ? 1 : transitions + 1L;
    }
    return known;
  }

  @Override
  public synchronized boolean raiseAbove(long other) {
    if (other < known) {
      return true; // Raised already, for another cluster.
    }
    boolean holds =
        read().filter(found -> identity.equals(found.getSpec().getHolderIdentity())).isPresent();
    if (!holds || raises == MOST_RAISES) {
      return false;
    }
    raises++;
    LOG.info(
        "the members have seen operator epoch {}, but the Lease {}/{} gives epoch {}: this"
            + " operator continues with epoch {}",
        other,
        namespace,
        lease,
        known,
        other + 1);
    known = other + 1;
    return true;
  }

  private Optional<Lease> read() {
    return Optional.ofNullable(client.leases().inNamespace(namespace).withName(lease).get());
  }
}
