package sys.storage.raftcluster.operator.users;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import sys.storage.raftcluster.api.GrantSpec;
import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.process.watch.ByName;
import sys.storage.raftcluster.operator.process.watch.Unreadable;

/** Finds what a cluster grants to a namespace. It serves one pass, because it remembers labels. */
final class Grants {

  private final KubernetesClient client;
  private final RaftCluster cluster;
  private final Set<String> watched;
  private final Map<String, Map<String, String>> labels = new HashMap<>();
  private boolean labelsAreHidden;

  /**
   * @param watched the namespaces that the operator watches; empty for all
   */
  Grants(KubernetesClient client, RaftCluster cluster, Set<String> watched) {
    this.client = client;
    this.cluster = cluster;
    this.watched = watched;
  }

  static boolean isWatched(String namespace, Set<String> watched) {
    return watched.isEmpty() || watched.contains(namespace);
  }

  private List<GrantSpec> specs() {
    return Unreadable.why(cluster).isPresent() ? List.of() : cluster.getSpec().grants();
  }

  /** Without logins, a guest's client certificate would open all keys. */
  boolean areEnforced() {
    return Protection.of(cluster).auth().asked();
  }

  Optional<Grant> of(String namespace) {
    if (!isWatched(namespace, watched)) {
      return Optional.empty();
    }
    return specs().stream()
        .filter(it -> selects(it, namespace))
        .findFirst()
        .map(it -> expand(it, namespace));
  }

  private boolean selects(GrantSpec spec, String namespace) {
    return spec.namespaceLabels().isEmpty() ? isNamed(spec, namespace) : hasLabels(spec, namespace);
  }

  private static boolean isNamed(GrantSpec spec, String namespace) {
    return spec.namespaces().contains(namespace);
  }

  private boolean hasLabels(GrantSpec spec, String namespace) {
    return labels
        .computeIfAbsent(namespace, this::readLabels)
        .entrySet()
        .containsAll(spec.namespaceLabels().entrySet());
  }

  private Map<String, String> readLabels(String namespace) {
    try {
      return ByName.get(client.namespaces(), namespace)
          .filter(it -> !it.isMarkedForDeletion())
          .map(it -> it.getMetadata().getLabels())
          .orElse(Map.of());
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      labelsAreHidden = true;
      return Map.of();
    }
  }

  private Grant expand(GrantSpec spec, String namespace) {
    String prefix = spec.prefix().replace(GrantSpec.NAMESPACE, namespace);
    return new Grant(
        prefix,
        spec.readPrefixes().stream().map(it -> it.replace(GrantSpec.NAMESPACE, namespace)).toList(),
        sharing(prefix).orElse(spec).quota());
  }

  /** A prefix has one quota. If grants share the prefix, the first of them sets it. */
  private Optional<GrantSpec> sharing(String prefix) {
    return specs().stream().filter(it -> it.prefix().equals(prefix)).findFirst();
  }

  /** Whether a grant limits this prefix, even if its namespace has no user at the moment. */
  boolean limits(String prefix) {
    return sharing(prefix)
        .map(it -> expand(it, ""))
        .or(() ->
            specs().stream()
                .flatMap(it -> namespaceIn(prefix, it).stream())
                .flatMap(it -> of(it).stream())
                .filter(it -> it.prefix().equals(prefix))
                .findFirst())
        .filter(Grant::hasQuota)
        .isPresent();
  }

  /** Returns what stands in a prefix where the grant's own prefix has the namespace. */
  private static Optional<String> namespaceIn(String prefix, GrantSpec spec) {
    int from = spec.prefix().indexOf(GrantSpec.NAMESPACE);
    int to = from + prefix.length() - (spec.prefix().length() - GrantSpec.NAMESPACE.length());
    return from >= 0 && from < to ? Optional.of(prefix.substring(from, to)) : Optional.empty();
  }

  /** Returns why a grant cannot work, for the cluster's owner. */
  Optional<String> hindrance() {
    if (specs().isEmpty()) {
      return Optional.empty();
    }
    if (!areEnforced()) {
      return Optional.of(
          "spec.grants has no effect, because the cluster requires no login: set spec.access: closed, or spec.auth if it requires client certificates");
    }
    var unwatched = new TreeSet<String>();
    specs().forEach(it -> unwatched.addAll(it.namespaces()));
    unwatched.removeIf(it -> isWatched(it, watched));
    if (!unwatched.isEmpty()) {
      return Optional.of(
          "the operator does not watch the namespace %s, so its RaftUsers are ignored: add it to the operator's namespaces"
              .formatted(unwatched.getFirst()));
    }
    if (specs().stream().allMatch(it -> it.namespaceLabels().isEmpty())) {
      return Optional.empty();
    }
    var _ = readLabels(cluster.getMetadata().getNamespace());
    if (labelsAreHidden) {
      return Optional.of(
          "namespaceLabels in spec.grants matches nothing, because the operator may not get namespaces: apply the role of this release");
    }
    return watched.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "namespaceLabels in spec.grants matches only among the namespaces that the operator watches: "
                + String.join(", ", new TreeSet<>(watched)));
  }
}
