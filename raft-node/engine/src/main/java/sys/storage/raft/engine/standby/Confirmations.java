package sys.storage.raft.engine.standby;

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
public final class Confirmations {
  private static final int DIGITS = 6;

  private final AtomicReference<String> received = new AtomicReference<>("");

  /** What a person can confirm. */
  public enum Subject {
    RISK,
    SHUTDOWN,
    ACCOUNTS,
    HISTORY,
    TAKEOVER;

    public String code(UUID cluster, Object occasion) {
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

  public void receive(String code) {
    received.set(code);
  }

  public boolean has(String code) {
    return code.equals(received.get());
  }

  public Optional<String> about(Subject subject) {
    return Optional.ofNullable(received.get()).filter(it -> it.startsWith(subject.prefix()));
  }

  public void discard(String code) {
    received.updateAndGet(it -> it.equals(code) ? "" : it);
  }
}
