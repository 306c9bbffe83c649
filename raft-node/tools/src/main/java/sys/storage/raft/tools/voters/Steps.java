package sys.storage.raft.tools.voters;

import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Problem;

/** Repeats the steps of a change until the change is complete, fails or runs out of time. */
public final class Steps {

  private static final Duration RETRY_PAUSE = Duration.ofMillis(200);
  private static final Set<String> PERMANENT =
      Set.of(Problem.UNAUTHORIZED, Problem.FORBIDDEN, Problem.BAD_REQUEST, Problem.NOT_FOUND);

  /** The change cannot go on. The message names the next step for the user. */
  public static final class Failure extends Exception {
    private static final long serialVersionUID = 1;

    public Failure(String message) {
      super(message);
    }
  }

  /** An obstacle that may pass, such as an election. */
  public static final class NotYet extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean moved;

    public NotYet(String message) {
      this(message, false);
    }

    /**
     * @param moved whether a member has received more data since the last step
     */
    public NotYet(String message, boolean moved) {
      super(message);
      this.moved = moved;
    }
  }

  /**
   * When a change gives up.
   *
   * @param sinceProgress whether the time starts again whenever a member has received more data
   */
  public record Timeout(Duration length, boolean sinceProgress) {}

  /** Decides from the members' current state what to do next. */
  public interface Step {
    /** Returns true if this step was the last one. */
    boolean take() throws Failure, NotYet;
  }

  private Steps() {}

  static void repeat(Step step, Timeout timeout, Consumer<String> progress)
      throws Failure, InterruptedException {
    repeat("the change", step, timeout, progress);
  }

  /**
   * Returns after the last step.
   *
   * @param subject what the message about a timeout calls the work
   */
  public static void repeat(String subject, Step step, Timeout timeout, Consumer<String> progress)
      throws Failure, InterruptedException {
    long started = System.nanoTime();
    String obstacle = "";
    do {
      try {
        if (step.take()) {
          return;
        }
      } catch (NotYet e) {
        if (!obstacle.equals(e.getMessage())) {
          obstacle = String.valueOf(e.getMessage());
          progress.accept("waiting: " + obstacle);
        }
        Thread.sleep(RETRY_PAUSE);
        if (e.moved && timeout.sinceProgress()) {
          started = System.nanoTime();
        }
      }
    } while (Duration.ofNanos(System.nanoTime() - started).compareTo(timeout.length()) < 0);
    throw new Failure(
        "%s is not complete after %d s%s: run the same command again to continue"
            .formatted(
                subject,
                timeout.length().toSeconds(),
                timeout.sinceProgress() ? " without progress" : ""));
  }

  public static <T> T result(Answer<T> answer) throws Failure, NotYet {
    return switch (answer) {
      case Answer.Ok<T>(T value) -> value;
      case Answer.Refused<T>(Problem problem) when PERMANENT.contains(problem.type()) ->
          throw new Failure(
              problem.detail()
                  + "; --admin-secrets or root's password, --admin-port and --tls-dir must match the members");
      case Answer.Refused<T>(Problem problem) -> throw new NotYet(problem.detail());
      case Answer.Unreachable<T>(String reason) -> throw new NotYet(reason);
    };
  }
}
