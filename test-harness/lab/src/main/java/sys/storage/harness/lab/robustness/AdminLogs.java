package sys.storage.harness.lab.robustness;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.raft.client.Exchange;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.engine.admin.export.LogAnswer;
import sys.storage.raft.engine.admin.export.LogMark;
import sys.storage.raft.engine.admin.export.LogPage;

/** Reads the members' committed logs through the admin route that the log archive uses. */
final class AdminLogs implements AutoCloseable {

  /** Short, so that a paused member does not keep the copy from following the others. */
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private static final long MAX_PAGE_BYTES = 32 << 20;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT).build();
  private final String authorization;

  AdminLogs(AdminSecrets secrets) {
    this.authorization = AdminSecrets.SCHEME + " " + secrets.values().getFirst();
  }

  /** Returns the log of the member with the given admin address. */
  CommittedLog.Source of(URI admin) {
    return last -> read(admin.resolve("/admin/log/" + last.map(AdminLogs::position).orElse("0")));
  }

  private static String position(LogMark last) {
    return "%d?term=%d&logTime=%d".formatted(last.index(), last.term(), last.logTimeMillis());
  }

  private Optional<LogAnswer> read(URI uri) {
    HttpRequest request =
        HttpRequest.newBuilder(uri).header("Authorization", authorization).build();
    try {
      HttpResponse<byte[]> response = Exchange.send(http, request, TIMEOUT, MAX_PAGE_BYTES);
      if (response.statusCode() == HttpURLConnection.HTTP_OK) {
        return Optional.of(LogPage.decode(response.body()));
      }
      // A member that is blank, or has dropped these entries, says nothing about the log.
      return Json.read(response.body(), Problem.class).type().equals(Problem.WRONG_CLUSTER)
          ? Optional.of(LogAnswer.Refusal.OTHER_HISTORY)
          : Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StepFailed("interrupted");
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
