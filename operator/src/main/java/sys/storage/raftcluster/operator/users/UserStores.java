package sys.storage.raftcluster.operator.users;

import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import sys.storage.raft.client.admin.UsersApi;
import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.act.OperatorEpoch;
import sys.storage.raftcluster.operator.pass.observe.AdminClients;
import sys.storage.raftcluster.operator.pass.observe.ClientEndpoint;
import sys.storage.raftcluster.operator.pass.observe.MemberReports;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.TlsSecretCache;

/** Finds the members of a cluster from what the main controller has just observed. Thread-safe. */
public final class UserStores {
  /** An older observation may name an address that another pod has by now. */
  private static final Duration RECENT = Duration.ofSeconds(20);

  private final MemberReports reports;
  private final TlsSecretCache certificates;
  private final AdminClients nodes;
  private final OperatorEpoch epoch;
  private final InstantSource clock;

  /** By cluster, the observation during which no member asked for client certificates. */
  private final Map<String, Observation> withoutCertificates = new ConcurrentHashMap<>();

  public UserStores(
      MemberReports reports,
      TlsSecretCache certificates,
      AdminClients nodes,
      OperatorEpoch epoch,
      InstantSource clock) {
    this.reports = reports;
    this.certificates = certificates;
    this.nodes = nodes;
    this.epoch = epoch;
    this.clock = clock;
  }

  Optional<UserStore> of(RaftCluster cluster) {
    return reports
        .latest(cluster)
        .filter(it -> it.askedAt().plus(RECENT).isAfter(clock.instant()))
        .flatMap(MemberReports.Answers::seen)
        .map(seen -> new UserStore(cluster, seen, nodes, epoch));
  }

  Optional<Instant> observedAt(RaftCluster cluster) {
    return reports.latest(cluster).map(MemberReports.Answers::askedAt);
  }

  Optional<Secret> userAuthority(RaftCluster cluster) {
    return certificates.last(cluster.getMetadata().getUid()).userAuthority();
  }

  /** Members begin to ask for certificates only if the spec does, so a "no" serves all users. */
  List<UsersApi.ClientTrust> clientTrust(UserStore store) throws Obstacle {
    String uid = store.cluster().getMetadata().getUid();
    boolean asked = Protection.of(store.cluster()).tls().clientCertificates();
    if (!ClientEndpoint.usesTls(store.seen())
        || (!asked && store.seen().equals(withoutCertificates.get(uid)))) {
      return List.of(UsersApi.ClientTrust.NONE);
    }
    List<UsersApi.ClientTrust> members = store.clientTrust();
    if (members.stream().noneMatch(UsersApi.ClientTrust::required)) {
      withoutCertificates.put(uid, store.seen());
    }
    return members;
  }

  /** Frees the memory of a cluster that is gone. */
  public void forget(RaftCluster cluster) {
    withoutCertificates.remove(cluster.getMetadata().getUid());
  }
}
