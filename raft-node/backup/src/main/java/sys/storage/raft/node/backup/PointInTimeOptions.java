package sys.storage.raft.node.backup;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Options that select the point in time to recover. */
public final class PointInTimeOptions {

  @Option(
      names = "--revision",
      paramLabel = "NUMBER",
      description = "Recovers the state as of this revision from the archived log.")
  private Optional<Long> revision = Optional.empty();

  @Option(
      names = "--time",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description =
          "Recovers the state at this time, such as 2026-12-23T10:15:00Z, from the archived log. A time after"
              + " the end of the log selects the end of the log, with a warning.")
  private Optional<Instant> time = Optional.empty();

  /** Called by picocli, which then sets the fields. */
  PointInTimeOptions() {}

  /** Creates the options from values instead of from a command line. */
  public PointInTimeOptions(Optional<Long> revision, Optional<Instant> time) {
    this.revision = revision;
    this.time = time;
  }

  Optional<Long> revision() {
    return revision;
  }

  Optional<Instant> time() {
    return time;
  }

  /** Whether a revision or a time was given. Otherwise the backup is used without the log. */
  boolean isGiven() {
    return revision.isPresent() || time.isPresent();
  }

  /** Whether the backup was taken at or before this point in time. */
  boolean isReachedFrom(Manifest backup) {
    return revision.filter(wanted -> backup.revision() > wanted).isEmpty()
        && time.filter(backup.taken()::isAfter).isEmpty();
  }

  @Override
  public String toString() {
    return revision
        .map(number -> "revision " + number)
        .orElseGet(() -> time.map(Instant::toString).orElse("the moment of the backup"));
  }

  private static final class TimeConverter implements ITypeConverter<Instant> {
    @Override
    public Instant convert(String text) {
      try {
        return Instant.parse(text);
      } catch (DateTimeParseException e) {
        throw new TypeConversionException(
            "'%s' is not a time such as 2026-12-23T10:15:00Z".formatted(text));
      }
    }
  }
}
