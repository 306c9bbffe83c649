package sys.storage.raft.client.settings;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Parses durations as Go writes them, such as {@code 500ms} and {@code 1h30m}. The JDK cannot. */
public final class Durations {

  private static final Pattern PART = Pattern.compile("(\\d+(?:\\.\\d+)?)(ns|us|ms|s|m|h)");

  private Durations() {}

  /** Returns empty if the text is malformed, finer than a nanosecond or too long for Java. */
  public static Optional<Duration> parse(String text) {
    String parts = text.toLowerCase(Locale.ROOT).replaceFirst("^-", "");
    if (!PART.matcher(parts).replaceAll("").isEmpty()) {
      return Optional.empty();
    }
    try {
      return PART.matcher(parts)
          .results()
          .map(Durations::part)
          .reduce(Duration::plus)
          .map(it -> text.startsWith("-") ? it.negated() : it);
    } catch (ArithmeticException e) {
      return Optional.empty();
    }
  }

  /** Tells the user that {@link #parse} does not take a text. */
  public static String objection(String text) {
    return "'%s' is not a duration such as 500ms, 30s, 5m or 1h".formatted(text);
  }

  private static Duration part(MatchResult part) {
    ChronoUnit unit =
        switch (part.group(2)) {
          case "ns" -> ChronoUnit.NANOS;
          case "us" -> ChronoUnit.MICROS;
          case "ms" -> ChronoUnit.MILLIS;
          case "s" -> ChronoUnit.SECONDS;
          case "m" -> ChronoUnit.MINUTES;
          default -> ChronoUnit.HOURS;
        };
    BigDecimal seconds =
        new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit.getDuration().toNanos(), 9));
    return Duration.ofSeconds(
        seconds.toBigInteger().longValueExact(),
        seconds.remainder(BigDecimal.ONE).movePointRight(9).longValueExact());
  }
}
