package sys.storage.harness.testbed.laboratory;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** The plain HTTP requests of the training run, which resemble those of users and programs. */
final class HttpTraffic {

  private static final int ROUNDS = 200;
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final String BODY = "{\"value\":\"%s\"}".formatted("value".repeat(20));

  private HttpTraffic() {}

  /**
   * Sends the requests, one at a time.
   *
   * @param api the address of the member's HTTP API
   * @throws LaboratoryException if a request fails
   */
  static void send(URI api) {
    URI key = api.resolve("/kv/training");
    try (var client = HttpClient.newHttpClient()) {
      for (int round = 0; round < ROUNDS; round++) {
        succeed(client, HttpRequest.newBuilder(key).PUT(BodyPublishers.ofString(BODY)));
        succeed(client, HttpRequest.newBuilder(key));
      }
    }
  }

  static void succeed(HttpClient client, HttpRequest.Builder request) {
    try {
      HttpResponse<String> answer =
          client.send(request.timeout(LIMIT).build(), BodyHandlers.ofString());
      if (answer.statusCode() != 200) {
        throw new LaboratoryException("a request of the training run failed: " + answer.body());
      }
    } catch (IOException e) {
      throw new LaboratoryException("a request of the training run failed", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LaboratoryException("the training run was interrupted", e);
    }
  }
}
