package sys.storage.raftcluster.operator.pass.observe;

import io.fabric8.kubernetes.api.model.Secret;
import java.util.Optional;
import sys.storage.raft.client.settings.UserText;
import sys.storage.raftcluster.api.PasswordSecret;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/** Reads a password from a Secret. */
public final class SecretPassword {
  private SecretPassword() {}

  /** Returns the password, or why there is none. The explanation never quotes the Secret. */
  public static LookupResult<String> read(
      String field, PasswordSecret source, Optional<Secret> secret) {
    if (secret.isEmpty()) {
      return unusable(
          field, source, "does not exist: create it in the namespace of the RaftCluster");
    }
    String text = SecretTexts.line(secret.get(), source.key()).orElse("");
    if (text.isBlank()) {
      return unusable(
          field, source, "has no password under the key %s: add one".formatted(source.key()));
    }
    try {
      return new LookupResult.Value<>(UserText.password("has a password that", text));
    } catch (IllegalArgumentException e) {
      return unusable(field, source, String.valueOf(e.getMessage()));
    }
  }

  private static LookupResult<String> unusable(String field, PasswordSecret source, String defect) {
    return new LookupResult.Unreachable<>(
        "the Secret %s in %s %s".formatted(source.name(), field, defect));
  }
}
