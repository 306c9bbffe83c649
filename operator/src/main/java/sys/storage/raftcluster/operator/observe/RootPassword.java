package sys.storage.raftcluster.operator.observe;

import io.fabric8.kubernetes.api.model.Secret;
import java.util.Optional;
import sys.storage.raftcluster.api.PasswordSecret;
import sys.storage.raftcluster.operator.workload.Digest;

/**
 * The password in {@code spec.auth.rootPasswordSecret}.
 *
 * @param version changes with the Secret. Members publish it, so it is no digest of the password
 */
public record RootPassword(String text, String version) {

  /** Returns the password, or why there is none. */
  public static LookupResult<RootPassword> of(PasswordSecret source, Optional<Secret> secret) {
    return switch (SecretPassword.read("spec.auth.rootPasswordSecret", source, secret)) {
      case LookupResult.Unreachable<String>(String why) -> new LookupResult.Unreachable<>(why);
      case LookupResult.Value<String>(String text) -> {
        var metadata = secret.orElseThrow().getMetadata();
        String origin =
            metadata.getUid() + "/" + metadata.getResourceVersion() + "/" + source.key();
        yield new LookupResult.Value<>(new RootPassword(text, Digest.of(origin)));
      }
    };
  }

  @Override
  public String toString() {
    return "RootPassword[version=" + version + "]";
  }
}
