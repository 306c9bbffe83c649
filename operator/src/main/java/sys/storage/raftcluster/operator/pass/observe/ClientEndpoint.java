package sys.storage.raftcluster.operator.pass.observe;

import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.tls.MemberHostNames;
import sys.storage.raftcluster.operator.tls.TlsStage;

/** The URL at which clients reach a cluster's etcd API. */
public final class ClientEndpoint {
  private ClientEndpoint() {}

  /** While TLS is turned on or off, the URL has a scheme that every member accepts. */
  public static String of(RaftCluster cluster, Observation seen) {
    return MemberHostNames.of(cluster).endpoint(usesTls(seen));
  }

  public static boolean usesTls(Observation seen) {
    ObservedTls tls = seen.workload().tls();
    return switch (tls.stage()) {
      case OFF -> tls.asked() && tls.template() != TlsStage.Template.PLAIN;
      case BOTH ->
          seen.pods().values().stream().allMatch(pod -> tls.certified().contains(pod.name()));
      case REQUIRED -> true;
      case LEAVING -> false;
    };
  }
}
