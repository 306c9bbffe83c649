package sys.storage.raftcluster.operator.backup;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;
import sys.storage.raftcluster.api.BackupSpec;

/** The times at which backups or drills are due. */
record Schedule(ExecutionTime times, ZoneId zone) {

  /**
   * Reads {@code spec.backup.schedule}.
   *
   * @throws IllegalArgumentException when the schedule is invalid; the message says how to fix it
   */
  static Schedule of(BackupSpec backup) {
    return of("schedule", backup.schedule(), backup.timeZone());
  }

  /**
   * Reads {@code spec.backup.drill}.
   *
   * @throws IllegalArgumentException when the schedule is invalid; the message says how to fix it
   */
  static Schedule ofDrill(BackupSpec backup) {
    return of("drill", backup.drill(), backup.timeZone());
  }

  private static Schedule of(String field, String cron, String timeZone) {
    try {
      var parser = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));
      return new Schedule(ExecutionTime.forCron(parser.parse(cron)), ZoneId.of(timeZone));
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "timeZone '%s' is unknown: use a name such as Europe/Berlin".formatted(timeZone), e);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          ("%s '%s' is not a valid cron schedule: for example, 0 3 * * * runs every day at 03:00"
                  + " (%s)")
              .formatted(field, cron, e.getMessage()),
          e);
    }
  }

  /** Returns the latest scheduled time at or before {@code now}; empty when there is none. */
  Optional<Instant> latest(Instant now) {
    ZonedDateTime here = now.atZone(zone);
    return times.isMatch(here.withSecond(0).withNano(0))
        ? Optional.of(here.withSecond(0).withNano(0).toInstant())
        : times.lastExecution(here).map(ZonedDateTime::toInstant);
  }

  /** Returns the next scheduled time after {@code now}; empty when there is none. */
  Optional<Instant> next(Instant now) {
    return times.nextExecution(now.atZone(zone)).map(ZonedDateTime::toInstant);
  }
}
