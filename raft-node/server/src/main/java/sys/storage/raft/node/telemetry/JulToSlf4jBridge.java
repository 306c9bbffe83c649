package sys.storage.raft.node.telemetry;

import java.util.Optional;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Forwards the {@code java.util.logging} output of libraries to SLF4J. */
final class JulToSlf4jBridge extends Handler {

  private static final SimpleFormatter TEXT = new SimpleFormatter();

  private JulToSlf4jBridge() {}

  /** Replaces all handlers of the root logger with this one. */
  static void install() {
    Logger root = LogManager.getLogManager().getLogger("");
    for (Handler former : root.getHandlers()) {
      root.removeHandler(former);
    }
    root.addHandler(new JulToSlf4jBridge());
  }

  @Override
  public void publish(LogRecord line) {
    String name = Optional.ofNullable(line.getLoggerName()).orElse("java.util.logging");
    at(LoggerFactory.getLogger(name), line.getLevel().intValue())
        .setCause(line.getThrown())
        .log(TEXT.formatMessage(line));
  }

  private static LoggingEventBuilder at(org.slf4j.Logger log, int level) {
    if (level >= Level.SEVERE.intValue()) {
      return log.atError();
    }
    if (level >= Level.WARNING.intValue()) {
      return log.atWarn();
    }
    return level >= Level.INFO.intValue() ? log.atInfo() : log.atDebug();
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
