package sys.storage.raftcluster.operator.tls;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.workload.Names;
import sys.storage.raftcluster.operator.workload.Ports;

/** The names by which members and clients call the members of one cluster. */
public record MemberHostNames(Names names, String namespace) {

  public static MemberHostNames of(RaftCluster cluster) {
    return new MemberHostNames(
        new Names(cluster.getMetadata().getName()), cluster.getMetadata().getNamespace());
  }

  /** The host name of a pod's member. */
  public String of(String pod) {
    return "%s.%s.%s.svc".formatted(pod, names.peerService(), namespace);
  }

  public String clients() {
    return "%s.%s.svc".formatted(names.clientService(), namespace);
  }

  private String readers() {
    return "%s.%s.svc".formatted(names.readReplicas(), namespace);
  }

  /** The names that a certificate provided by the user must cover. */
  List<String> needed(int members) {
    return Stream.concat(
            IntStream.range(0, members).mapToObj(names::pod).map(this::of), Stream.of(clients()))
        .toList();
  }

  /** The names in a certificate that the operator signs. They cover any number of members. */
  List<String> signed() {
    return signed(ClusterDomains.OF_THIS_POD);
  }

  List<String> signed(List<String> domains) {
    var all = new ArrayList<String>();
    for (String service : List.of(names.clientService(), names.readReplicas())) {
      all.addAll(List.of(service, service + "." + namespace));
    }
    for (String name : List.of(of("*"), clients(), readers())) {
      all.add(name);
      domains.forEach(domain -> all.add(name + "." + domain));
    }
    all.add("localhost");
    return all;
  }

  /** Returns the URL of the etcd API. */
  public String endpoint(boolean tls) {
    return "%s://%s:%d".formatted(tls ? "https" : "http", clients(), Ports.ETCD);
  }
}
