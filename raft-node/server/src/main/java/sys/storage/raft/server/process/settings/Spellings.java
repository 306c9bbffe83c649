package sys.storage.raft.server.process.settings;

import java.time.Duration;
import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;
import sys.storage.raft.client.settings.Durations;
import sys.storage.raft.core.SafetyMode;

/** Converts the usual spellings of a setting to its value. */
final class Spellings {

  private Spellings() {}

  static final class OfSafetyMode implements ITypeConverter<SafetyMode> {
    @Override
    public SafetyMode convert(String text) {
      try {
        return SafetyMode.of(text);
      } catch (IllegalArgumentException unknown) {
        throw new TypeConversionException(String.valueOf(unknown.getMessage()));
      }
    }
  }

  static final class OfAccess implements ITypeConverter<NodeSettings.Access> {
    @Override
    public NodeSettings.Access convert(String text) {
      return switch (text.toLowerCase(Locale.ROOT)) {
        case "closed" -> NodeSettings.Access.CLOSED;
        case "open" -> NodeSettings.Access.OPEN;
        default -> throw new TypeConversionException("'%s' is not closed or open".formatted(text));
      };
    }
  }

  /** A log level or format in any case. etcd calls the text format {@code console}. */
  static final class OfLogSetting implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      return switch (text.toLowerCase(Locale.ROOT)) {
        case "warning" -> "warn";
        case "console" -> "text";
        case String word -> word;
      };
    }
  }

  static final class OfBoolean implements ITypeConverter<Boolean> {
    @Override
    public Boolean convert(String text) {
      return switch (text.toLowerCase(Locale.ROOT)) {
        case "true", "1" -> true;
        case "false", "0", "" -> false;
        default -> throw new TypeConversionException("'%s' is not true or false".formatted(text));
      };
    }
  }

  /** A URL without a path, which may end in a slash. */
  static final class OfUrl implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      return text.replaceFirst("(?<=[^/])/$", "");
    }
  }

  /** Durations such as {@code 500ms}, {@code 30s} and {@code 1h30m}. */
  static final class OfDuration implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      return Durations.parse(text)
          .orElseThrow(() -> new TypeConversionException(Durations.objection(text)));
    }
  }
}
