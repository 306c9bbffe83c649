package sys.storage.raftcluster.operator.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.Secret;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import sys.storage.raft.client.settings.UserText;

/** Reads, encodes and compares the text values of a Secret. */
public final class SecretTexts {

  private SecretTexts() {}

  /** The text of a key; empty when the Secret has no such key. */
  public static Optional<String> read(Secret secret, String key) {
    try {
      return Optional.ofNullable(secret.getData())
          .map(data -> data.get(key))
          .map(value -> UserText.decode(Base64.getDecoder().decode(value)));
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // Not expected, because the API server accepts only Base64.
    }
  }

  public static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  /** Reads a value and drops the trailing newline that a file or {@code echo} usually adds. */
  public static Optional<String> line(Secret secret, String key) {
    return read(secret, key).map(UserText::withoutLineEnds).filter(text -> !text.isEmpty());
  }

  /** Describes how two Secrets differ, without revealing a value. */
  public static Optional<String> difference(Secret wanted, Secret found) {
    return found.getData().entrySet().containsAll(wanted.getData().entrySet())
        ? Drift.between(withoutData(wanted), withoutData(found))
        : Optional.of("its secrets differ from the desired ones");
  }

  private static Secret withoutData(Secret secret) {
    return secret.toBuilder().withData(Map.of()).build();
  }
}
