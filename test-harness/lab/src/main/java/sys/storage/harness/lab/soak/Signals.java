package sys.storage.harness.lab.soak;

import java.io.IOException;

/** Sends the signals for which Java has no method. */
public final class Signals {

  private Signals() {}

  /**
   * Uses the shell's own {@code kill}, because a minimal Linux has no such program. A process that
   * has ended is ignored.
   *
   * @param signal a name without the prefix SIG, such as STOP
   */
  public static void send(long pid, String signal) throws IOException, InterruptedException {
    new ProcessBuilder("/bin/sh", "-c", "kill -s \"$1\" \"$2\"", "sh", signal, Long.toString(pid))
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
  }
}
