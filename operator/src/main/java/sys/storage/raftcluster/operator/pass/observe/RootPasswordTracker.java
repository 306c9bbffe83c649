package sys.storage.raftcluster.operator.pass.observe;

import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.api.RaftCluster;

/** Remembers each cluster's root password as last read, and the failed attempts to set it. */
public final class RootPasswordTracker {

  /** Fewer failures in a row are not reported, because an election can cause them. */
  private static final int TOLERATED = 3;

  private static final Duration SHORT_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONG_PAUSE = Duration.ofSeconds(10);
  private static final Known UNREAD =
      new Known(new LookupResult.Unreachable<>("root's Secret has not been read yet"));

  private final Map<String, Known> known = new ConcurrentHashMap<>();

  private final Map<String, Secret> generated = new ConcurrentHashMap<>();

  private record Known(
      LookupResult<RootPassword> password, int failures, Instant failedAt, String why) {

    Known(LookupResult<RootPassword> password) {
      this(password, 0, Instant.MIN, "");
    }
  }

  /**
   * Records a fresh read. A changed Secret is tried at once.
   *
   * @param own the Secret, if the operator generates it
   */
  public void saw(String cluster, LookupResult<RootPassword> password, Optional<Secret> own) {
    generated.compute(cluster, (_, _) -> own.orElse(null));
    known.merge(
        cluster, new Known(password), (old, fresh) -> old.password.equals(password) ? old : fresh);
  }

  /** Returns the Secret that the operator generates, as last read. */
  public Optional<Secret> generated(String cluster) {
    return Optional.ofNullable(generated.get(cluster));
  }

  public void failed(String cluster, String why, Instant now) {
    known.computeIfPresent(cluster, (_, it) -> new Known(it.password, it.failures + 1, now, why));
  }

  public void succeeded(String cluster) {
    known.computeIfPresent(cluster, (_, it) -> new Known(it.password));
  }

  /** Returns empty for a cluster that requires no login. */
  Optional<ObservedAuth> last(RaftCluster cluster, Instant now) {
    if (!Protection.of(cluster).auth().asked()) {
      return Optional.empty();
    }
    Known found = known.getOrDefault(cluster.getMetadata().getUid(), UNREAD);
    boolean lasting = found.failures >= TOLERATED;
    return Optional.of(
        new ObservedAuth(
            found.password,
            found.failedAt.plus(lasting ? LONG_PAUSE : SHORT_PAUSE).isAfter(now),
            lasting ? Optional.of(found.why) : Optional.empty()));
  }

  /** Forgets a cluster that is gone, or requires no login. */
  public void forget(String cluster) {
    known.remove(cluster);
    generated.remove(cluster);
  }
}
