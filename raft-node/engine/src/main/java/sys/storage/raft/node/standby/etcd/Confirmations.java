package sys.storage.raft.node.standby.etcd;

import com.google.common.hash.Hashing;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Passes a person's confirmation to the thread that copies. A code belongs to one cluster and one
 * occasion, so a confirmation that is late, or stays in a manifest, confirms nothing else.
 * Thread-safe.
 */
final class Confirmations {
  private static final int DIGITS = 6;

  private final AtomicReference<String> received = new AtomicReference<>("");

  /** What a person can confirm. */
  enum Subject {
    RISK,
    SHUTDOWN,
    ACCOUNTS,
    HISTORY;

    String code(UUID cluster, Object occasion) {
      return prefix()
          + Hashing.sha256()
              .hashUnencodedChars(cluster + " " + occasion)
              .toString()
              .substring(0, DIGITS);
    }

    private String prefix() {
      return name().toLowerCase(Locale.ROOT) + "-";
    }
  }

  void receive(String code) {
    received.set(code);
  }

  boolean has(String code) {
    return code.equals(received.get());
  }

  Optional<String> about(Subject subject) {
    return Optional.ofNullable(received.get()).filter(it -> it.startsWith(subject.prefix()));
  }

  void discard(String code) {
    received.updateAndGet(it -> it.equals(code) ? "" : it);
  }

  /** Returns only if a person has confirmed the code, and otherwise asks the question. */
  void require(String code, String question) throws CopyRefused {
    if (!has(code)) {
      throw CopyRefused.untilConfirmed(code, question);
    }
  }
}
