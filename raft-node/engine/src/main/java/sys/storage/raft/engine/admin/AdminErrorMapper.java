package sys.storage.raft.engine.admin;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.Problem;
import sys.storage.raft.disk.DiskTrouble;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.member.NodeBusyException;

/** Turns failed admin calls into error responses. */
public final class AdminErrorMapper {

  private static final Logger log = LoggerFactory.getLogger(AdminErrorMapper.class);

  private AdminErrorMapper() {}

  /**
   * Waits for the result of a call.
   *
   * @throws ProblemException when the member refuses the call; {@code outcome-unknown} when the
   *     wait times out
   */
  public static <T> T await(CompletableFuture<T> answer, Duration timeout) {
    try {
      return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw ProblemException.outcomeUnknown(
          "no result within %s: check /admin/status and repeat the call".formatted(timeout));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw ProblemException.outcomeUnknown("the member is shutting down: repeat the call");
    } catch (ExecutionException e) {
      throw problem(e);
    }
  }

  /**
   * Converts the failure of a call into an error response.
   *
   * @param failure the exception with which the call's future completed
   */
  public static ProblemException problem(Throwable failure) {
    Throwable cause = failure;
    while ((cause instanceof CompletionException || cause instanceof ExecutionException)
        && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return switch (cause) {
      case ProblemException problem -> problem;
      case NodeBusyException busy ->
          ProblemException.retryLater(
              Problem.OVERLOADED, "Not accepted", String.valueOf(busy.getMessage()));
      case IOException e -> diskFailed("the snapshot could not be written", e);
      default ->
          throw new IllegalStateException("the request failed with an internal error", cause);
    };
  }

  /** Logs a disk error and converts it into an error response. The member keeps running. */
  public static ProblemException diskFailed(String what, IOException e) {
    log.error("{}: {}", what, e.toString());
    return ProblemException.diskFull(
        "%s: %s. Check the volume of this member".formatted(what, DiskTrouble.of(e)));
  }
}
