package sys.storage.raft.node.backup;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Options that say of which moment a state is to be. */
final class Moment {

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
              + " the end of the log selects the end of the log.")
  private Optional<Instant> time = Optional.empty();

  /** Made by picocli, which sets the fields. */
  Moment() {}

  /** For a caller that knows them. */
  Moment(Optional<Long> revision, Optional<Instant> time) {
    this.revision = revision;
    this.time = time;
  }

  Optional<Long> revision() {
    return revision;
  }

  Optional<Instant> time() {
    return time;
  }

  /** Whether any was given: else a backup is taken as it is. */
  boolean isGiven() {
    return revision.isPresent() || time.isPresent();
  }

  /** Whether a backup is of an earlier moment, or of this one. */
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
