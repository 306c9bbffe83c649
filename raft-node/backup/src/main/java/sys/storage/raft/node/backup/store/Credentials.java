package sys.storage.raft.node.backup.store;

import java.util.NoSuchElementException;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;

/**
 * Finds the credentials for the store: the keys from a Secret, or the pod's workload identity. The
 * identity of the Kubernetes node is never used, because all its programs share that identity.
 */
final class Credentials {

  private static final String KEY = "AWS_ACCESS_KEY_ID";

  private Credentials() {}

  static AwsCredentialsProvider find() throws StoreException {
    if (isSet(KEY)) {
      return EnvironmentVariableCredentialsProvider.create();
    }
    if (isSet("AWS_WEB_IDENTITY_TOKEN_FILE")) {
      return WebIdentityTokenFileCredentialsProvider.create();
    }
    if (isSet("AWS_CONTAINER_CREDENTIALS_FULL_URI")) {
      return ContainerCredentialsProvider.create();
    }
    throw new StoreException(
        "there are no credentials for the store: set %s and AWS_SECRET_ACCESS_KEY, for example from a Secret, or give the pod's service account a workload identity"
            .formatted(KEY),
        new NoSuchElementException(KEY));
  }

  private static boolean isSet(String variable) {
    String value = System.getenv(variable);
    return value != null && !value.isEmpty();
  }
}
