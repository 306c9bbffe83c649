package sys.storage.raft.server.process.telemetry;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** Configures logging to standard output, with one line per event. */
public final class LogSetup {

  /** The machine-readable format, with one JSON object per line. */
  private static final String JSON = "json";

  private static final String LINE = "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0} %msg%n";

  private static final String CONSOLE = "console";
  private static final LogQueue QUEUE = new LogQueue();

  private LogSetup() {}

  /**
   * Replaces the current logging configuration.
   *
   * @param level the level for this project's loggers; libraries log only warnings and errors
   * @param format {@code text} or {@code json}
   */
  public static void configure(String level, String format) {
    var context = (LoggerContext) LoggerFactory.getILoggerFactory();
    context.reset();
    Encoder<ILoggingEvent> encoder = format.equals(JSON) ? json() : text(context);
    encoder.setContext(context);
    encoder.start();
    var console = new ConsoleAppender<ILoggingEvent>();
    console.setContext(context);
    console.setName(CONSOLE);
    console.setEncoder(encoder);
    console.start();
    var root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    root.setLevel(Level.WARN);
    // Microsoft's library logs each exception that it throws, with the request's URL.
    context.getLogger("com.azure").setLevel(Level.OFF);
    root.addAppender(console);
    context.getLogger("sys.storage").setLevel(Level.toLevel(level));
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
  }

  /**
   * Makes sure that no caller waits for the log's reader. The process must end with {@link #flush}.
   */
  public static void writeInBackground() {
    var context = (LoggerContext) LoggerFactory.getILoggerFactory();
    var root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    QUEUE.setContext(context);
    QUEUE.addAppender(root.getAppender(CONSOLE));
    QUEUE.start();
    root.addAppender(QUEUE);
    root.detachAppender(CONSOLE);
  }

  /** Writes the waiting lines, for at most two seconds, and ends the log. */
  public static synchronized void flush() {
    QUEUE.stop();
  }

  static void showIn(MeterRegistry registry) {
    FunctionCounter.builder("raft.dropped.log.lines", QUEUE, LogQueue::dropped)
        .description("Log lines dropped because nothing read the member's output")
        .register(registry);
  }

  private static Encoder<ILoggingEvent> text(LoggerContext context) {
    var encoder = new PatternLayoutEncoder();
    encoder.setContext(context);
    encoder.setPattern(LINE);
    return encoder;
  }

  /**
   * Creates the JSON encoder. Its keys are timestamp (in milliseconds), level, threadName,
   * loggerName, formattedMessage and throwable. A line about a request also has kvpList, which
   * identifies the request.
   */
  private static Encoder<ILoggingEvent> json() {
    var encoder = new JsonEncoder();
    encoder.setWithSequenceNumber(false);
    encoder.setWithNanoseconds(false);
    encoder.setWithContext(false);
    encoder.setWithMarkers(false);
    encoder.setWithMDC(false);
    encoder.setWithKVPList(true);
    encoder.setWithMessage(false);
    encoder.setWithArguments(false);
    encoder.setWithFormattedMessage(true);
    return encoder;
  }
}
