package sys.storage.raftcluster.operator;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raftcluster.operator.act.OperatorEpoch;

/**
 * The operator epoch of this process: how often the leader-election Lease has changed hands. It is
 * read once, when the first call is made, which is after this process has become leader; a process
 * that loses the Lease ends. So an operator that was paused while another took over has the older
 * epoch, and nodes refuse it.
 *
 * <p>A Lease that was deleted, or one in another namespace, counts from the beginning. Whoever
 * holds the Lease then goes above what the nodes know; a process that only thinks that it does,
 * does not.
 */
final class Epoch implements OperatorEpoch {

  private static final Logger LOG = LoggerFactory.getLogger(Epoch.class);
  private static final long UNKNOWN = 0;

  /** Two operators with a Lease each would outbid each other for ever. */
  private static final int MOST_RAISES = 5;

  private final KubernetesClient client;
  private final String namespace;
  private final String lease;
  private final String identity;
  private long known = UNKNOWN;
  private int raises;

  /**
   * @param identity by which this process holds the Lease
   */
  Epoch(KubernetesClient client, String namespace, String lease, String identity) {
    this.client = client;
    this.namespace = namespace;
    this.lease = lease;
    this.identity = identity;
  }

  /**
   * @throws IllegalStateException when there is no such Lease, although this process leads
   */
  @Override
  public synchronized long getAsLong() {
    if (known == UNKNOWN) {
      Integer transitions =
          read()
              .orElseThrow(
                  () ->
                      new IllegalStateException(
                          "there is no Lease %s/%s".formatted(namespace, lease)))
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
