package sys.storage.raft.engine.admin.inspection;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads times as people type them, and writes them with their zone. */
public record TimeText(ZoneId zone) {
  private static final DateTimeFormatter SHOWN =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT);
  private static final Pattern AMOUNT =
      Pattern.compile(
          "(\\d{1,6}(?:\\.\\d+)?) ?(SECONDS?|SECS?|S|MINUTES?|MINS?|M|HOURS?|H|DAYS?|D) ?");
  private static final Pattern AGO = Pattern.compile("-?(?:" + AMOUNT + "){1,4}(?:AGO)?");
  private static final Pattern ABSOLUTE =
      Pattern.compile(
          "(?:(?<date>\\d{4}-\\d\\d-\\d\\d|TODAY|YESTERDAY)[T ]?)?(?<time>\\d\\d?:\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?)? ?(?<zone>Z|UTC|GMT|[+-]\\d\\d(?::?\\d\\d)?)?");

  /** A time of day that is less far ahead more likely comes from a wrong clock than yesterday. */
  private static final Duration MISTAKEN_FOR_TODAY = Duration.ofHours(3);

  /** Returns RFC 3339 of a fixed width. */
  public String format(Instant time) {
    return SHOWN.format(time.atZone(zone));
  }

  /**
   * Reads a past time. A time of day without a date is its latest occurrence, unless that is nearly
   * a day ago.
   *
   * @throws IllegalArgumentException with advice for the user
   */
  public Instant parse(String typed, Instant now) {
    String text = typed.replaceAll("(?U)\\s+", " ").strip().toUpperCase(Locale.ROOT);
    try {
      Instant time =
          text.equals("NOW") || AGO.matcher(text).matches()
              ? now.minus(age(text))
              : absolute(text, now);
      if (time.isAfter(now)) {
        throw new IllegalArgumentException(
            "%s is in the future, because it is %s now: check the time and --zone, or write 'yesterday' before it"
                .formatted(format(time), format(now)));
      }
      // Times are printed in milliseconds, and a printed time must name the same moment.
      return time.truncatedTo(ChronoUnit.MILLIS);
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "'%s' is no time: write 10:42, '15m ago', '2027-01-02 10:42' or 2027-01-02T10:42:00Z"
              .formatted(typed),
          e);
    }
  }

  private static Duration age(String text) {
    Duration sum = Duration.ZERO;
    for (Matcher amount = AMOUNT.matcher(text); amount.find(); ) {
      Duration unit =
          switch (amount.group(2).charAt(0)) {
            case 'S' -> Duration.ofSeconds(1);
            case 'M' -> Duration.ofMinutes(1);
            case 'H' -> Duration.ofHours(1);
            default -> Duration.ofDays(1);
          };
      sum = sum.plusMillis(Math.round(Double.parseDouble(amount.group(1)) * unit.toMillis()));
    }
    return sum;
  }

  private Instant absolute(String text, Instant now) {
    Matcher parts = ABSOLUTE.matcher(text);
    if (!parts.matches() || (parts.group("date") == null && parts.group("time") == null)) {
      throw new DateTimeException(text);
    }
    ZoneId meant = Optional.ofNullable(parts.group("zone")).map(ZoneId::of).orElse(zone);
    LocalTime time =
        Optional.ofNullable(parts.group("time"))
            .map(it -> LocalTime.parse(it.replace(',', '.').replaceFirst("^\\d:", "0$0")))
            .orElse(LocalTime.MIDNIGHT);
    LocalDate today = LocalDate.ofInstant(now, meant);
    LocalDate date =
        switch (Objects.requireNonNullElse(parts.group("date"), "")) {
          case "" ->
              ZonedDateTime.of(today, time, meant).toInstant().isAfter(now.plus(MISTAKEN_FOR_TODAY))
                  ? today.minusDays(1)
                  : today;
          case "TODAY" -> today;
          case "YESTERDAY" -> today.minusDays(1);
          default -> LocalDate.parse(parts.group("date"));
        };
    return ZonedDateTime.of(date, time, meant).toInstant();
  }
}
