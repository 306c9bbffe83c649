package sys.storage.raftcluster.operator.users;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import sys.storage.raftcluster.api.RaftUser;
import sys.storage.raftcluster.operator.users.login.LoginEntries;

/**
 * Draws passwords, and remembers those that have not reached their Secret. A new one in each pass
 * would cost the store a hash and a write for as long as the Secret is refused. Thread-safe.
 */
final class DrawnPasswords {

  /** A user without a pass for this long has been deleted. */
  private static final Duration KEPT = Duration.ofHours(1);

  private record Unwritten(String password, Instant since) {}

  /** By the user's UID, the oldest first. */
  private final SequencedMap<String, Unwritten> unwritten = new LinkedHashMap<>();

  /** Returns the password that the last pass has kept, or else a new one. */
  synchronized String take(RaftUser user) {
    Unwritten kept = unwritten.remove(user.getMetadata().getUid());
    return kept == null ? LoginEntries.drawPassword() : kept.password();
  }

  synchronized void keep(RaftUser user, String password, Instant now) {
    unwritten.put(user.getMetadata().getUid(), new Unwritten(password, now));
    while (unwritten.firstEntry().getValue().since().plus(KEPT).isBefore(now)) {
      unwritten.pollFirstEntry();
    }
  }
}
