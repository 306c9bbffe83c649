package sys.storage.raftcluster.operator.observe;

import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import sys.storage.raftcluster.api.PasswordSecret;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/** Reads a password from a Secret. */
public final class SecretPassword {
  /** The length of the longest password. Bcrypt would ignore further bytes. */
  private static final int MAX_BYTES = 72;

  /** What a decoder puts in place of bytes that are not UTF-8. */
  private static final int REPLACEMENT_CHARACTER = 0xFFFD;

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
    if (text.indexOf(REPLACEMENT_CHARACTER) >= 0) {
      return unusable(field, source, "has a password that is not UTF-8: use text");
    }
    if (text.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
      return unusable(
          field, source, "has a password of over %d bytes: shorten it".formatted(MAX_BYTES));
    }
    return new LookupResult.Value<>(text);
  }

  private static LookupResult<String> unusable(String field, PasswordSecret source, String defect) {
    return new LookupResult.Unreachable<>(
        "the Secret %s in %s %s".formatted(source.name(), field, defect));
  }
}
