package sys.storage.raft.server.process.telemetry;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.AsyncAppenderBase;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes log lines to a thread of their own, and drops them if their reader does not keep up.
 * Otherwise a stuck log collector would stop whichever thread logs next.
 */
final class LogQueue extends AsyncAppenderBase<ILoggingEvent> {
  private static final int LINES = 4_096;
  private static final int FLUSH_MILLIS = 2_000;

  private static final Logger log = LoggerFactory.getLogger(LogQueue.class);

  private final AtomicLong dropped = new AtomicLong();
  private long reported;

  LogQueue() {
    setQueueSize(LINES);
    setNeverBlock(true);
    setMaxFlushTime(FLUSH_MILLIS);
  }

  long dropped() {
    return dropped.get();
  }

  @Override
  protected void append(ILoggingEvent event) {
    // Formatting calls the arguments' code, which must not run under this lock.
    event.prepareForDeferredProcessing();
    synchronized (this) {
      if (getRemainingCapacity() == 0) {
        dropped.incrementAndGet();
        return;
      }
      if (reported < dropped.get() && getRemainingCapacity() > 1) {
        super.append(notice(dropped.get() - reported));
        reported = dropped.get();
      }
      super.append(event);
    }
  }

  private static ILoggingEvent notice(long lines) {
    return new LoggingEvent(
        LogQueue.class.getName(),
        (ch.qos.logback.classic.Logger) log,
        Level.WARN,
        lines + " log lines were dropped, because nothing read them: check the log collector",
        null,
        null);
  }
}
