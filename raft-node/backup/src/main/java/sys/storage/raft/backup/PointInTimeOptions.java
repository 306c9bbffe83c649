package sys.storage.raft.backup;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;

/** Options that select the point in time to recover. */
public final class PointInTimeOptions {

  private Optional<Long> revision = Optional.empty();

  @Option(
      names = "--time",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description =
          "Recovers the state at this time, such as 2026-12-23T10:15:00Z, from the archived log.")
  private Optional<Instant> time = Optional.empty();

  private boolean latest;

  @Option(
      names = "--etcd-revision",
      paramLabel = "NUMBER",
      description =
          "Recovers the state as of this revision from the archived log. It is the number that etcdctl, changes and rewind print.")
  void setEtcdRevision(long number) {
    revision = Optional.of(EtcdRevisions.fromEtcd(number));
  }

  @Option(names = "--revision", hidden = true, converter = FormerRevision.class)
  void setFormerRevision(long unused) {}

  /** Called by picocli, which then sets the fields. */
  PointInTimeOptions() {}

  /** Creates the options from values instead of from a command line. */
  public PointInTimeOptions(Optional<Long> revision, Optional<Instant> time) {
    this.revision = revision;
    this.time = time;
  }

  /** Selects the last state that the archive has. */
  static PointInTimeOptions latest() {
    var options = new PointInTimeOptions();
    options.latest = true;
    return options;
  }

  boolean isLatest() {
    return latest;
  }

  Optional<Long> revision() {
    return revision;
  }

  Optional<Instant> time() {
    return time;
  }

  /** Whether a point in the log is meant. Otherwise the backup is used without the log. */
  boolean isGiven() {
    return latest || revision.isPresent() || time.isPresent();
  }

  /** Whether the backup was taken at or before this point in time. */
  boolean isReachedFrom(Manifest backup) {
    return revision.filter(wanted -> backup.revision() > wanted).isEmpty()
        && time.filter(backup.taken()::isAfter).isEmpty();
  }

  @Override
  public String toString() {
    return revision
        .map(number -> "revision " + EtcdRevisions.toEtcd(number))
        .orElseGet(() ->
            time.map(Instant::toString)
                .orElse(latest ? "the latest state" : "the moment of the backup"));
  }

  private static final class FormerRevision implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      throw new TypeConversionException(
          "this option counted one lower than etcdctl, changes and rewind. Use --etcd-revision with their number");
    }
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
