package sys.storage.raftcluster.operator.pass.observe;

import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raftcluster.operator.process.watch.Trimming;
import sys.storage.raftcluster.operator.workload.AdminSecretContents;

/**
 * Remembers each cluster's admin Secret as last read, and its earlier values. The operator still
 * needs the earlier values, because a running member sees a new value only a minute or two after
 * the Secret has changed.
 */
public final class AdminSecretCache {

  private static final int MOST = 4;

  private final Map<String, Known> known = new ConcurrentHashMap<>();

  private record Known(Optional<Secret> last, AdminSecrets all) {}

  /**
   * Records a fresh read.
   *
   * @param found the Secret that the API server has now
   */
  public void saw(String cluster, Optional<Secret> found) {
    found.ifPresent(Trimming::trim);
    known.compute(
        cluster,
        (_, before) -> {
          List<String> old = before == null ? List.of() : before.all.values();
          AdminSecrets now = found.map(AdminSecretContents::secrets).orElse(AdminSecrets.NONE);
          return new Known(
              found,
              new AdminSecrets(
                  Stream.concat(now.values().stream(), old.stream())
                      .distinct()
                      .limit(MOST)
                      .toList()));
        });
  }

  /** Returns the Secret as last read. */
  public Optional<Secret> last(String cluster) {
    return Optional.ofNullable(known.get(cluster)).flatMap(Known::last);
  }

  /** Returns all secrets that a member may currently require. */
  AdminSecrets all(String cluster) {
    return Optional.ofNullable(known.get(cluster)).map(Known::all).orElse(AdminSecrets.NONE);
  }

  /** Forgets a cluster that is gone. */
  void forget(String cluster) {
    known.remove(cluster);
  }
}
