package sys.storage.raftcluster.operator.pass.observe;

import io.fabric8.kubernetes.api.model.Secret;
import java.util.Optional;
import sys.storage.raftcluster.api.PasswordSecret;
import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.workload.Digest;
import sys.storage.raftcluster.operator.workload.Ownership;

/**
 * The password in root's Secret.
 *
 * @param version changes with the Secret. Members publish it, so it is no digest of the password
 */
public record RootPassword(String text, String version) {

  /** Returns the password, or why there is none. */
  public static LookupResult<RootPassword> of(RaftCluster cluster, Optional<Secret> secret) {
    Protection protection = Protection.of(cluster);
    PasswordSecret source = protection.auth().rootPasswordSecret();
    if (protection.generatesRoot()
        && secret.filter(it -> Ownership.isForeign(cluster, it)).isPresent()) {
      return new LookupResult.Unreachable<>(
          "the Secret %s does not belong to this cluster: delete it, or name it in spec.auth.rootPasswordSecret"
              .formatted(source.name()));
    }
    String field =
        protection.generatesRoot() ? "status.rootSecret" : "spec.auth.rootPasswordSecret";
    return switch (SecretPassword.read(field, source, secret)) {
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
