package sys.storage.raftcluster.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks whether the controllers of an optional resource can run in this Kubernetes cluster. */
final class InstalledResources {

  private static final Logger LOG = LoggerFactory.getLogger(InstalledResources.class);

  private InstalledResources() {}

  /**
   * Whether the operator can list the resource. An operator that was updated before its CRDs and
   * roles runs without that feature.
   *
   * @param namespace one of the watched namespaces; empty if all namespaces are watched
   */
  static boolean canList(
      KubernetesClient client, Class<? extends HasMetadata> type, String namespace) {
    try {
      var resources = client.resources(type);
      var one = new ListOptionsBuilder().withLimit(1L).build();
      var _ =
          namespace.isEmpty()
              ? resources.inAnyNamespace().list(one)
              : resources.inNamespace(namespace).list(one);
      return true;
    } catch (KubernetesClientException e) {
      LOG.warn(
          "{}s are disabled: {}. Apply manifests/crd and the operator's roles, then restart"
              + " the operator",
          type.getSimpleName(),
          e.getMessage());
      return false;
    }
  }
}
