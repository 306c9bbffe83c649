package sys.storage.raftcluster.operator.process.election;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the Lease, so that a standby need not wait for it to expire.
 *
 * <p>That includes an abandoned Lease whose renew time is in the future because a clock was wrong.
 * The leader election of the Kubernetes client compares the renew time with its own clock, and
 * would wait until that time. This class treats a Lease as abandoned when it has not changed for
 * the lease duration, measured by a monotonic clock.
 *
 * <p>The opposite error needs no remedy. An operator whose clock is ahead by more than the lease
 * duration takes the Lease from the active one, which exits and returns as the standby. That
 * happens only once.
 */
public final class LeaseReleaser {

  private static final Logger LOG = LoggerFactory.getLogger(LeaseReleaser.class);
  private static final KubernetesSerialization JSON = new KubernetesSerialization();
  private static final int DEFAULT_SECONDS = 15;

  private final KubernetesClient client;
  private final String namespace;
  private final String name;
  private final String identity;
  private final InstantSource clock;
  private String seen = "";
  private long seenSince;
  private boolean told;

  public LeaseReleaser(
      KubernetesClient client,
      String namespace,
      String name,
      String identity,
      InstantSource clock) {
    this.client = client;
    this.namespace = namespace;
    this.name = name;
    this.identity = identity;
    this.clock = clock;
  }

  /**
   * Checks the Lease once. Call this every few seconds until this process holds the Lease.
   *
   * @param monotonicNanos the current time of a monotonic clock
   * @return whether this process is still standing by
   */
  public boolean isWaitedFor(long monotonicNanos) {
    try {
      Lease lease = client.leases().inNamespace(namespace).withName(name).get();
      String holder = lease == null ? null : lease.getSpec().getHolderIdentity();
      if (holder != null && !holder.isEmpty() && !holder.equals(identity)) {
        look(lease, monotonicNanos);
      }
      return !identity.equals(holder);
    } catch (KubernetesClientException e) {
      LOG.debug("the Lease {}/{} could not be read: {}", namespace, name, e.getMessage());
      return true;
    }
  }

  /** Gives up the Lease if this process holds it. Call this only after its last pass has ended. */
  public void resign() {
    try {
      Lease lease = client.leases().inNamespace(namespace).withName(name).get();
      if (lease != null && identity.equals(lease.getSpec().getHolderIdentity())) {
        free(lease);
        LOG.info("gave up the Lease {}/{}", namespace, name);
      }
    } catch (KubernetesClientException e) {
      LOG.warn("the Lease {}/{} is left to expire: {}", namespace, name, e.getMessage());
    }
  }

  private void look(Lease lease, long monotonicNanos) {
    if (!told) {
      told = true;
      LOG.info(
          "standing by: {} holds the Lease {}/{}",
          lease.getSpec().getHolderIdentity(),
          namespace,
          name);
    }
    String version = lease.getMetadata().getResourceVersion();
    if (!version.equals(seen)) {
      seen = version;
      seenSince = monotonicNanos;
      return;
    }
    Integer lasts = lease.getSpec().getLeaseDurationSeconds();
    Duration unchanged = Duration.ofNanos(monotonicNanos - seenSince);
    if (isOfTheFuture(lease.getSpec().getRenewTime())
        && unchanged.toSeconds() > (lasts == null ? DEFAULT_SECONDS : lasts)) {
      takeOver(lease);
    }
  }

  private boolean isOfTheFuture(@Nullable ZonedDateTime renewed) {
    return renewed != null && renewed.toInstant().isAfter(clock.instant());
  }

  private void takeOver(Lease lease) {
    LOG.warn(
        "the Lease {}/{} has the renew time {}, which is in the future, and {} is not renewing"
            + " it: taking it over",
        namespace,
        name,
        lease.getSpec().getRenewTime(),
        lease.getSpec().getHolderIdentity());
    free(lease);
  }

  private void free(Lease lease) {
    var spec = new HashMap<String, @Nullable String>();
    spec.put("holderIdentity", null); // In a merge patch, null removes.
    client
        .leases()
        .inNamespace(namespace)
        .withName(name)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            JSON.asJson(
                Map.of(
                    "metadata",
                    Map.of("resourceVersion", lease.getMetadata().getResourceVersion()),
                    "spec",
                    spec)));
  }
}
