package sys.storage.raft.server.clients.clientlog;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Limits the rate of log lines, so that one client cannot use up all of them. Thread-safe. */
final class LineLimiter {

  static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);
  static final int LINES_PER_HOST = 5;
  static final int LINES = 30;

  private final LongSupplier clock;

  /** The host of each line in the current period. */
  private final Multiset<String> lines = HashMultiset.create();

  private long periodStartNanos;
  private long omitted;

  LineLimiter(LongSupplier clock) {
    this.clock = clock;
    this.periodStartNanos = clock.getAsLong();
  }

  /** Returns how many lines were omitted since the last one, or empty to omit this line too. */
  synchronized OptionalLong admit(String host) {
    long now = clock.getAsLong();
    if (now - periodStartNanos >= PERIOD_NANOS) {
      periodStartNanos = now;
      lines.clear();
    }
    if (lines.size() >= LINES || lines.count(host) >= LINES_PER_HOST) {
      omitted++;
      return OptionalLong.empty();
    }
    lines.add(host);
    long before = omitted;
    omitted = 0;
    return OptionalLong.of(before);
  }
}
