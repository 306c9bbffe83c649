package sys.storage.raft.backup.store;

import com.google.common.base.CharMatcher;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;
import sys.storage.raft.client.settings.UserText;

/**
 * Finds the credentials for the store: the keys from a Secret, or the pod's workload identity. The
 * identity of the Kubernetes node is never used, because all its programs share that identity.
 */
final class Credentials {

  private static final String KEY = "AWS_ACCESS_KEY_ID";

  private static final String TOKEN_FILE = "AWS_WEB_IDENTITY_TOKEN_FILE";

  private Credentials() {}

  static AwsCredentialsProvider find(
      String region, Duration silence, Map<String, String> environment) throws StoreException {
    if (isSet(environment, KEY)) {
      for (String variable : List.of(KEY, "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN")) {
        var _ = secret(environment, variable);
      }
      return EnvironmentVariableCredentialsProvider.create();
    }
    if (isSet(environment, TOKEN_FILE)) {
      return webIdentity(region, silence, environment);
    }
    if (isSet(environment, "AWS_CONTAINER_CREDENTIALS_FULL_URI")) {
      return naming(
          "the Kubernetes node's credential agent (Pod Identity)",
          ContainerCredentialsProvider.create());
    }
    throw new StoreException(
        "there are no credentials for the store: set %s and AWS_SECRET_ACCESS_KEY, for example from a Secret, or give the pod's service account a workload identity"
            .formatted(KEY),
        new NoSuchElementException(KEY));
  }

  /**
   * Returns a variable without the space around it, or the empty string.
   *
   * @throws StoreException for a mistake in saving it, which the store would report as a wrong key
   */
  static String secret(Map<String, String> environment, String variable) throws StoreException {
    String value = environment.getOrDefault(variable, "").strip();
    try {
      if (!CharMatcher.ascii().matchesAllOf(value)) {
        throw new IllegalArgumentException(
            variable
                + " has a byte-order mark, or another character that no key has: save it as UTF-8 without a mark");
      }
      return UserText.unquoted(variable, value);
    } catch (IllegalArgumentException e) {
      throw new StoreException(String.valueOf(e.getMessage()), e);
    }
  }

  /** The SDK's default provider would build a client that ignores {@code HTTPS_PROXY}. */
  private static AwsCredentialsProvider webIdentity(
      String region, Duration silence, Map<String, String> environment) throws StoreException {
    StsClient sts =
        StsClient.builder()
            .region(
                Region.of(
                    isSet(environment, "AWS_REGION") ? environment.get("AWS_REGION") : region))
            .credentialsProvider(AnonymousCredentialsProvider.create())
            .httpClient(BucketConnections.of(Optional.empty(), silence, environment))
            .build();
    var provider =
        StsWebIdentityTokenFileCredentialsProvider.builder()
            .stsClient(sts)
            .roleArn(environment.get("AWS_ROLE_ARN"))
            .webIdentityTokenFile(Path.of(environment.getOrDefault(TOKEN_FILE, "")))
            .build();
    return naming("the token service (STS)", provider);
  }

  private static AwsCredentialsProvider naming(String service, AwsCredentialsProvider provider) {
    return () -> {
      try {
        return provider.resolveCredentials();
      } catch (SdkException | UncheckedIOException | IllegalStateException e) {
        throw new UnavailableException(service, e);
      }
    };
  }

  private static boolean isSet(Map<String, String> environment, String variable) {
    return !environment.getOrDefault(variable, "").isEmpty();
  }

  /** The service that the message names has failed, and the bucket was not asked. */
  static final class UnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private UnavailableException(String service, RuntimeException cause) {
      super(service, cause);
    }
  }
}
