package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects a pod whose member looks for its peers in another namespace. Templates of earlier
 * releases contain the namespace as a literal. When such a template is restored into another
 * namespace, its pods would look for the members of the original cluster.
 */
public final class PeerNamespaceCheck {

  private static final Pattern PEERS = Pattern.compile("\\{name}\\.[^.]+\\.([^.$]+)\\.svc(\\..*)?");

  private PeerNamespaceCheck() {}

  /**
   * Returns the namespace of the peers if it differs from the pod's namespace.
   *
   * @param here the pod's namespace
   */
  public static Optional<String> elsewhere(PodSpec pod, String here) {
    return pod.getContainers().stream()
        .filter(container -> container.getName().equals(Names.CONTAINER))
        .flatMap(container -> container.getEnv().stream())
        .filter(variable -> variable.getName().equals(PodTemplates.PEER_HOST))
        .map(variable -> PEERS.matcher(Optional.ofNullable(variable.getValue()).orElse("")))
        .filter(Matcher::matches)
        .map(peers -> peers.group(1))
        .filter(there -> !there.equals(here))
        .findFirst();
  }
}
