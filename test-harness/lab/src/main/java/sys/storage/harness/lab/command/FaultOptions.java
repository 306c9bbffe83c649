package sys.storage.harness.lab.command;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.raft.client.settings.Durations;

/** The options that all fault injection commands share. */
final class FaultOptions {

  private static final Duration LONGEST = Duration.ofHours(1);

  @Mixin Place place = new Place();

  @Mixin NamespaceOption namespace = new NamespaceOption();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      defaultValue = "demo",
      description = "Name of the RaftCluster. Default: ${DEFAULT-VALUE}.")
  String name = "demo";

  @Option(
      names = "--ttl",
      paramLabel = "DURATION",
      defaultValue = "5m",
      converter = DurationConverter.class,
      description =
          "How long the fault lasts, for example 30s; at most 1h. Default: ${DEFAULT-VALUE}.")
  Duration ttl = Duration.ofMinutes(5);

  @Option(
      names = "--hold",
      description =
          "Wait until Ctrl-C or until --ttl expires, then remove the fault. Without this option,"
              + " the command returns immediately.")
  boolean hold;

  @Option(
      names = "--history",
      paramLabel = "FILE",
      description =
          "File that records the fault, as JSON lines (default: faults.jsonl in the --home"
              + " directory).")
  private Optional<Path> history = Optional.empty();

  Path journal(Laboratory laboratory) {
    return history.orElse(laboratory.home().directory().resolve("faults.jsonl"));
  }

  /** Parses a duration of at most an hour, such as {@code 200ms}, {@code 30s} or {@code 5m}. */
  static final class DurationConverter implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      Duration duration =
          Durations.parse(text)
              .orElseThrow(() -> new TypeConversionException(Durations.objection(text)));
      if (!duration.isPositive() || duration.compareTo(LONGEST) > 0) {
        throw new TypeConversionException("'%s' is outside 1ms..1h".formatted(text));
      }
      return duration;
    }
  }
}
