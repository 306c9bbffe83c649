package sys.storage.harness.testbed.laboratory;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;

/** Checks which images the Kubernetes nodes list in their status. */
public final class NodeImages {

  /** Images with this prefix are in no registry, so a Kubernetes node must already have them. */
  private static final String LOCAL = "local/";

  private static final String DEFAULT_REGISTRY = "docker.io/";

  private final KubernetesClient kubernetes;

  NodeImages(KubernetesClient kubernetes) {
    this.kubernetes = kubernetes;
  }

  /** Returns an explanation if the image is in no registry and on no Kubernetes node. */
  Optional<String> missing(String image) {
    return image.startsWith(LOCAL) && nodes().stream().noneMatch(node -> has(node, image))
        ? Optional.of(
            "no Kubernetes node has the image %s, and no registry does: make docker-build writes it to target/images; load it into the nodes' container runtime (the nodes report it within a minute)"
                .formatted(image))
        : Optional.empty();
  }

  private List<Node> nodes() {
    try {
      return kubernetes.nodes().list().getItems();
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        return List.of();
      }
      throw e;
    }
  }

  /** Returns true if the Kubernetes node has the image. Container runtimes may add docker.io/. */
  public static boolean has(Node node, String image) {
    return node.getStatus().getImages().stream()
        // An image has no names once a newer build has taken its tag.
        .filter(listed -> listed.getNames() != null)
        .flatMap(listed -> listed.getNames().stream())
        .anyMatch(name -> name.equals(image) || name.equals(DEFAULT_REGISTRY + image));
  }
}
