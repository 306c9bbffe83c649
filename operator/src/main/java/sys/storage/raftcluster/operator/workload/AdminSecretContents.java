package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.Secret;
import java.security.SecureRandom;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.api.RaftCluster;

/** The contents of the Secret that grants access to the admin API of a cluster's members. */
public final class AdminSecretContents {

  /** The key with the current secret, which users and client programs read. */
  public static final String CURRENT = "secret";

  /** The key that members read: all accepted secrets, one per line, the current one first. */
  static final String ACCEPTED = "accepted";

  /** Annotation with the last rotation request that was carried out, so it is not repeated. */
  private static final String ORDER = "storage.sys/rotation";

  private static final String SINCE = "storage.sys/rotated-at";

  /**
   * How long the old secret stays valid after a rotation. This leaves a margin over the roughly 2
   * minutes that a running pod may need to see the new secret.
   */
  private static final Duration OVERLAP = Duration.ofMinutes(10);

  private static final int RANDOM_BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  private AdminSecretContents() {}

  /** Returns the secrets that members accept; none if the Secret's contents are invalid. */
  public static AdminSecrets secrets(Secret found) {
    return SecretTexts.read(found, ACCEPTED)
        .flatMap(AdminSecretContents::parse)
        .or(() -> SecretTexts.read(found, CURRENT).flatMap(AdminSecretContents::parse))
        .orElse(AdminSecrets.NONE);
  }

  /**
   * Fills in the secrets. Keeps the existing ones, and generates a new secret if there is none or a
   * rotation was requested.
   */
  static void fill(Secret wanted, RaftCluster cluster, Optional<Secret> found, Instant now) {
    Map<String, String> notes = found.map(it -> it.getMetadata().getAnnotations()).orElse(Map.of());
    String done = notes.getOrDefault(ORDER, "");
    String order =
        cluster.getMetadata().getAnnotations().getOrDefault(Annotations.ROTATE_ADMIN_SECRET, done);
    String since = notes.getOrDefault(SINCE, now.toString());
    Optional<String> current =
        found
            .flatMap(it -> SecretTexts.read(it, CURRENT))
            .flatMap(AdminSecretContents::parse)
            .map(it -> it.values().getFirst());
    List<String> accepted = new ArrayList<>();
    if (current.isPresent() && order.equals(done)) {
      accepted.add(current.get());
      if (overlaps(since, now)) {
        found.map(AdminSecretContents::secrets).orElse(AdminSecrets.NONE).values().stream()
            .filter(it -> !accepted.contains(it))
            .forEach(accepted::add);
      }
    } else {
      accepted.add(draw());
      current.ifPresent(accepted::add);
      since = now.toString();
    }
    wanted.setData(
        Map.of(
            CURRENT,
            SecretTexts.encode(accepted.getFirst()),
            ACCEPTED,
            SecretTexts.encode(String.join("\n", accepted))));
    var annotations = new TreeMap<>(wanted.getMetadata().getAnnotations());
    annotations.put(SINCE, since);
    if (!order.isEmpty()) {
      annotations.put(ORDER, order);
    }
    wanted.getMetadata().setAnnotations(annotations);
  }

  private static boolean overlaps(String since, Instant now) {
    try {
      return Instant.parse(since).plus(OVERLAP).isAfter(now);
    } catch (DateTimeException e) {
      return false; // The value was edited and is invalid.
    }
  }

  private static Optional<AdminSecrets> parse(String lines) {
    try {
      return Optional.of(AdminSecrets.of(lines)).filter(it -> !it.values().isEmpty());
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // The value was edited and is invalid.
    }
  }

  private static String draw() {
    var bytes = new byte[RANDOM_BYTES];
    RANDOM.nextBytes(bytes);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
