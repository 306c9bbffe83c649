package sys.storage.raft.tools.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import picocli.CommandLine;
import sys.storage.raft.engine.admin.problem.Printable;

/**
 * The output of a command that can run for long and list many lines. Remarks and progress go to
 * standard error. Thread-safe.
 */
final class Listing implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(3);
  private static final int LINES_PER_FLUSH = 512;

  private final PrintWriter out;
  private final PrintWriter err;
  private final Thread ticker;
  private String work = "Connecting";
  private long lines;

  Listing(CommandLine command) {
    out = command.getOut();
    err = command.getErr();
    ticker = Thread.startVirtualThread(this::tick);
  }

  /** Prints a line, and fails once the output is closed, as after {@code | head}. */
  synchronized void line(String text) throws IOException {
    out.print(text + System.lineSeparator());
    if (++lines % LINES_PER_FLUSH == 0) {
      flush();
    }
  }

  synchronized void flush() throws IOException {
    if (out.checkError()) {
      throw new IOException("the output was closed or is full");
    }
  }

  synchronized void note(String text) {
    out.flush();
    err.println(Printable.of(text));
    err.flush();
  }

  /** Sets what is printed every few seconds; nothing, if the text is empty. */
  synchronized void working(String text) {
    work = text;
  }

  private void tick() {
    try {
      for (long round = 1; ; round++) {
        Thread.sleep(INTERVAL);
        synchronized (this) {
          if (!work.isEmpty()) {
            note("%s (%d s)".formatted(work, round * INTERVAL.toSeconds()));
          }
        }
      }
    } catch (InterruptedException _) {
      // The command has ended.
    }
  }

  @Override
  public void close() {
    ticker.interrupt();
    out.flush();
  }
}
