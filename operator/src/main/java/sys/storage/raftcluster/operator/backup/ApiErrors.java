package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.client.KubernetesClientException;

/** Turns the errors of calls to the API server into text for conditions. */
public final class ApiErrors {

  private ApiErrors() {}

  /** Throws the error again unless the API server has answered, so that the pass is repeated. */
  static void requireAnswer(KubernetesClientException error) {
    if (error.getCode() <= 0) {
      throw error;
    }
  }

  /** Returns the API server's own words if there are any. */
  public static String quote(RuntimeException error) {
    return error instanceof KubernetesClientException refusal
            && refusal.getStatus() != null
            && refusal.getStatus().getMessage() != null
        ? refusal.getStatus().getMessage()
        : String.valueOf(error.getMessage());
  }
}
