package sys.storage.raft.client.kv;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/** Spreads reads over the members that the read preference selects. Thread-safe. */
final class SpreadReads {

  /** How long to wait for one member. Another member can normally respond much sooner. */
  static final Duration PATIENCE = Duration.ofMillis(500);

  private final Attempts attempts;
  private final KvClientOptions options;
  private final Readers readers;
  private final Duration patience;

  SpreadReads(Attempts attempts, KvClientOptions options, Duration patience) {
    this.patience = patience;
    this.attempts = attempts;
    this.options = options;
    this.readers = new Readers(options.endpoints(), options.reads(), System::nanoTime);
  }

  /**
   * Tries the members in turn until half of the deadline has passed. Then falls back to the leader
   * for the remaining time.
   */
  <T> Outcome<T> run(Attempts.Call<T> call) {
    long begun = System.nanoTime();
    long deadline = begun + options.deadline().toNanos();
    Duration limit =
        options.attemptTimeout().compareTo(patience) < 0 ? options.attemptTimeout() : patience;
    for (URI member : readers.inOrder()) {
      long asked = System.nanoTime();
      if (asked - begun > options.deadline().toNanos() / 2) {
        break;
      }
      Optional<Outcome<T>> outcome = attempts.once(member, call, limit);
      if (outcome.isPresent()) {
        readers.answered(member, System.nanoTime() - asked);
        return outcome.get();
      }
      readers.failed(member);
    }
    return attempts.run(call, deadline);
  }
}
