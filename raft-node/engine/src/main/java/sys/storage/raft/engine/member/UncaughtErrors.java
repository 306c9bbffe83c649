package sys.storage.raft.engine.member;

/**
 * Reports errors that futures, executors and servers would swallow. After an {@link Error}, the
 * state of the process is unknown, so the node must stop. Thread-safe.
 */
public final class UncaughtErrors {

  private UncaughtErrors() {}

  /**
   * Calls the thread's uncaught exception handler if the throwable or a cause is an {@link Error}.
   */
  public static void report(Throwable caught) {
    for (Throwable cause = caught; cause != null; cause = cause.getCause()) {
      if (cause instanceof Error error) {
        Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, error);
        return;
      }
    }
  }

  /** Wraps a task so that its errors are reported even if the executor swallows them. */
  public static Runnable reporting(Runnable work) {
    return () -> {
      try {
        work.run();
      } catch (Throwable failure) {
        report(failure);
        throw failure;
      }
    };
  }
}
