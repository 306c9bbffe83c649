package sys.storage.raftcluster.operator.pass.act;

import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;

/**
 * Detects that the API server refused a change only because a field is immutable. The API server
 * would accept a recreated object.
 */
final class ImmutableFieldErrors {

  private static final int INVALID = 422;

  /** Fragments of the API server's messages. Only the text tells these errors from others. */
  private static final List<String> SENTENCES =
      List.of(
          "updates to statefulset spec for fields other than",
          "field is immutable",
          "may not change once set",
          "cannot be both set");

  private ImmutableFieldErrors() {}

  static boolean saysSo(KubernetesClientException refusal) {
    if (refusal.getCode() != INVALID || refusal.getStatus() == null) {
      return false;
    }
    List<StatusCause> causes =
        Optional.ofNullable(refusal.getStatus().getDetails())
            .map(details -> details.getCauses())
            .orElse(List.of());
    return !causes.isEmpty()
        && causes.stream()
            .allMatch(
                cause -> SENTENCES.stream().anyMatch(String.valueOf(cause.getMessage())::contains));
  }
}
