package sys.storage.harness.simulation.script;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import sys.storage.raft.client.settings.Durations;

/** Parses and formats durations in scenarios: a number and a unit, exact to the nanosecond. */
final class Times {

  private enum Unit {
    S(1_000_000_000),
    MS(1_000_000),
    US(1_000),
    NS(1);

    private final long nanos;

    Unit(long nanos) {
      this.nanos = nanos;
    }
  }

  private Times() {}

  /** Parses a duration. Empty if malformed, finer than a nanosecond or longer than 100 days. */
  static Optional<Duration> parse(String text) {
    return Durations.parse(text)
        .filter(it -> !it.isNegative() && it.compareTo(Duration.ofDays(100)) <= 0);
  }

  /** Formats a duration in the largest unit that needs no fraction. */
  static String format(Duration duration) {
    long nanos = duration.toNanos();
    for (Unit unit : Unit.values()) {
      if (nanos % unit.nanos == 0) {
        return nanos / unit.nanos + unit.name().toLowerCase(Locale.ROOT);
      }
    }
    throw new IllegalStateException("every time is a number of nanoseconds: " + duration);
  }
}
