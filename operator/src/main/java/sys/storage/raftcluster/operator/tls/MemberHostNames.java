package sys.storage.raftcluster.operator.tls;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.workload.Names;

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
    return List.of(
        of("*"),
        of("*") + ".cluster.local",
        names.clientService(),
        names.clientService() + "." + namespace,
        clients(),
        clients() + ".cluster.local",
        names.readReplicas(),
        names.readReplicas() + "." + namespace,
        readers(),
        readers() + ".cluster.local",
        "localhost");
  }
}
