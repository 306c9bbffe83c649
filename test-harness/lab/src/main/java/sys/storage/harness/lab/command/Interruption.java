package sys.storage.harness.lab.command;

import java.util.concurrent.locks.LockSupport;
import sys.storage.harness.testbed.terminal.Terminal;

/**
 * Runs a cleanup action if Ctrl-C or SIGTERM interrupts a command. The program then exits with 130
 * or 143, regardless of the command's own result.
 */
final class Interruption implements AutoCloseable {

  private final Thread hook;

  private Interruption(Thread hook) {
    this.hook = hook;
  }

  /** Registers the cleanup action until the result is closed. */
  static Interruption during(Terminal terminal, Runnable cleanUp) {
    var hook =
        new Thread(
            () -> {
              terminal.end();
              System.err.println("interrupted: stopping …");
              try {
                cleanUp.run();
              } catch (RuntimeException e) {
                System.err.println("lab: " + e.getMessage());
              }
            },
            "interruption");
    Runtime.getRuntime().addShutdownHook(hook);
    return new Interruption(hook);
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The JVM is shutting down and the hook is running. Block, so that the failure that the
      // cleanup has caused in this thread is not reported.
      while (true) {
        LockSupport.park(this);
      }
    }
  }
}
