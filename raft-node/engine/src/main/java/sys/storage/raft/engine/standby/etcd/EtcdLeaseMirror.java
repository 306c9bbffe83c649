package sys.storage.raft.engine.standby.etcd;

import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.stream.Stream;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.standby.EtcdBatch;

/**
 * Copies etcd's leases, which a watch does not report. A client may revoke a lease and grant its ID
 * again with another TTL, so known leases are looked up too. Not thread-safe.
 */
final class EtcdLeaseMirror {
  private final ReadableState state;
  private long lastRefreshed = Long.MIN_VALUE;

  EtcdLeaseMirror(ReadableState state) {
    this.state = state;
  }

  /** Adds the leases that the revisions' puts name, unless etcd no longer has them. */
  void addNamed(EtcdClient etcd, List<EtcdClient.Revision> revisions, EtcdBatch batch)
      throws IOException, InterruptedException {
    List<Long> named =
        revisions.stream()
            .flatMap(revision -> revision.events().stream())
            .map(event -> event.getKv().getLease())
            .filter(id -> id != 0)
            .distinct()
            .toList();
    lookUp(etcd, named, batch);
  }

  /**
   * Adds the grants and revocations that the cluster lacks.
   *
   * @param refreshed how many of the known leases to look up again, in turn
   */
  void addChanges(EtcdClient etcd, int refreshed, EtcdBatch batch)
      throws IOException, InterruptedException {
    var theirs = new TreeSet<>(etcd.leaseIds());
    // A revoked lease stays until the watch has delivered the deletion of its keys.
    for (long id : state.leaseIds().filter(it -> !theirs.contains(it)).sorted().toArray()) {
      if (state.keysOfLease(id, Optional.empty(), 1).isEmpty()) {
        batch.revoke(id);
      }
    }
    var wanted = new LinkedHashSet<Long>();
    Stream.concat(theirs.tailSet(lastRefreshed, false).stream(), theirs.stream())
        .limit(refreshed)
        .forEach(wanted::add);
    lastRefreshed = wanted.isEmpty() ? lastRefreshed : wanted.getLast();
    theirs.stream().filter(id -> state.secondsOfLease(id).isEmpty()).forEach(wanted::add);
    lookUp(etcd, wanted, batch);
  }

  private void lookUp(EtcdClient etcd, Collection<Long> ids, EtcdBatch batch)
      throws IOException, InterruptedException {
    for (EtcdClient.Lease lease : etcd.leases(ids)) {
      if (!state.secondsOfLease(lease.id()).equals(OptionalLong.of(lease.grantedSeconds()))) {
        batch.grant(lease.id(), lease.grantedSeconds());
      }
    }
  }
}
