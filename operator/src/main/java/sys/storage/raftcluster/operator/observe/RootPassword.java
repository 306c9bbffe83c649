package sys.storage.raftcluster.operator.observe;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.Secret;
import java.util.Optional;
import sys.storage.raftcluster.api.PasswordSecret;
import sys.storage.raftcluster.operator.workload.Digest;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/**
 * The password in {@code spec.auth.rootPasswordSecret}.
 *
 * @param version changes with the Secret. Members publish it, so it is no digest of the password
 */
public record RootPassword(String text, String version) {

  /** The length of the longest password. Bcrypt would ignore further bytes. */
  private static final int MAX_BYTES = 72;

  /** What a decoder puts in place of bytes that are not UTF-8. */
  private static final int REPLACEMENT_CHARACTER = 0xFFFD;

  /** Returns the password, or why there is none. The explanation never quotes the Secret. */
  public static LookupResult<RootPassword> of(PasswordSecret source, Optional<Secret> secret) {
    if (secret.isEmpty()) {
      return unusable(source, "does not exist: create it in the namespace of the RaftCluster");
    }
    String text = SecretTexts.line(secret.get(), source.key()).orElse("");
    if (text.isBlank()) {
      return unusable(source, "has no password under the key %s: add one".formatted(source.key()));
    }
    if (text.indexOf(REPLACEMENT_CHARACTER) >= 0) {
      return unusable(source, "has a password that is not UTF-8: use text");
    }
    if (text.getBytes(UTF_8).length > MAX_BYTES) {
      return unusable(source, "has a password of over %d bytes: shorten it".formatted(MAX_BYTES));
    }
    var metadata = secret.get().getMetadata();
    String origin = metadata.getUid() + "/" + metadata.getResourceVersion() + "/" + source.key();
    return new LookupResult.Value<>(new RootPassword(text, Digest.of(origin)));
  }

  private static LookupResult<RootPassword> unusable(PasswordSecret source, String defect) {
    return new LookupResult.Unreachable<>(
        "the Secret %s in spec.auth.rootPasswordSecret %s".formatted(source.name(), defect));
  }

  @Override
  public String toString() {
    return "RootPassword[version=" + version + "]";
  }
}
