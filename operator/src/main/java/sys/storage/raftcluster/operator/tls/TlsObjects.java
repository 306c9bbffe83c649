package sys.storage.raftcluster.operator.tls;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.process.watch.ByName;
import sys.storage.raftcluster.operator.workload.Names;
import sys.storage.raftcluster.operator.workload.Ownership;

/**
 * The Secrets that the members' certificate depends on, as read from the API server.
 *
 * @param given the user's Secret, which the resource names
 * @param taken the Secrets that have a name that the cluster needs, but do not belong to it
 */
public record TlsObjects(
    Optional<Secret> authority,
    Optional<Secret> userAuthority,
    Optional<Secret> members,
    Optional<Secret> given,
    List<String> taken) {

  public static final TlsObjects NONE =
      new TlsObjects(
          Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), List.of());

  public static TlsObjects read(KubernetesClient client, RaftCluster cluster) {
    return read(client, cluster, _ -> true);
  }

  /** Reads these Secrets again, but does not ask for those of the operator that did not exist. */
  public TlsObjects readAgain(KubernetesClient client, RaftCluster cluster) {
    return read(client, cluster, which -> get(which).isPresent() || !taken.isEmpty());
  }

  private static TlsObjects read(
      KubernetesClient client, RaftCluster cluster, Predicate<TlsSecret> wanted) {
    var names = new Names(cluster.getMetadata().getName());
    Function<TlsSecret, Optional<Secret>> own =
        which ->
            wanted.test(which) ? secret(client, cluster, which.nameIn(names)) : Optional.empty();
    Optional<Secret> authority = own.apply(TlsSecret.AUTHORITY);
    Optional<Secret> members = own.apply(TlsSecret.MEMBERS);
    Optional<Secret> userAuthority =
        members.isPresent() || Protection.of(cluster).tls().asked()
            ? own.apply(TlsSecret.USER_AUTHORITY)
            : Optional.empty();
    return new TlsObjects(
        authority.filter(it -> !Ownership.isForeign(cluster, it)),
        userAuthority.filter(it -> !Ownership.isForeign(cluster, it)),
        members.filter(it -> !Ownership.isForeign(cluster, it)),
        Optional.of(Protection.of(cluster).tls().secretName())
            .filter(name -> !name.isEmpty())
            .flatMap(name -> secret(client, cluster, name)),
        Stream.of(authority, userAuthority, members)
            .flatMap(Optional::stream)
            .filter(it -> Ownership.isForeign(cluster, it))
            .map(it -> "Secret " + it.getMetadata().getName())
            .toList());
  }

  private static Optional<Secret> secret(
      KubernetesClient client, RaftCluster cluster, String name) {
    return ByName.get(client.secrets().inNamespace(cluster.getMetadata().getNamespace()), name);
  }

  /** Returns one of the Secrets that the operator manages. */
  public Optional<Secret> get(TlsSecret which) {
    return switch (which) {
      case AUTHORITY -> authority;
      case USER_AUTHORITY -> userAuthority;
      case MEMBERS -> members;
    };
  }

  /** Returns the Secrets that the operator has created. */
  public List<Secret> own() {
    return Stream.of(authority, userAuthority, members).flatMap(Optional::stream).toList();
  }

  /** Says only which Secrets exist, so that their contents never appear in a log. */
  @Override
  public String toString() {
    return "authority %s, members %s, given %s"
        .formatted(authority.isPresent(), members.isPresent(), given.isPresent());
  }
}
