package sys.storage.raft.server.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.client.Json;
import sys.storage.raft.server.TestNode;

/** Reads {@code /events} as a page does. */
public final class EventReader implements AutoCloseable {

  private static final String DATA = "data: ";

  private final HttpResponse<InputStream> answer;
  private final BufferedReader lines;

  /**
   * @param headers names and values in turn
   */
  public EventReader(URI events, String... headers) throws IOException, InterruptedException {
    HttpRequest.Builder request = HttpRequest.newBuilder(events);
    if (headers.length > 0) {
      request.headers(headers);
    }
    answer = TestNode.HTTP.send(request.build(), BodyHandlers.ofInputStream());
    lines = new BufferedReader(new InputStreamReader(answer.body(), StandardCharsets.UTF_8));
  }

  public int status() {
    return answer.statusCode();
  }

  /** Waits for an event; the member sends a line every now and then in any case. */
  public JsonNode await(String what, Predicate<JsonNode> wanted) throws IOException {
    Patience patience = Patience.of(TestCluster.PATIENCE);
    String last = "";
    while (!patience.isExhausted()) {
      String line = lines.readLine();
      assertThat(line).as("the stream has ended before " + what).isNotNull();
      if (line.startsWith(DATA)) {
        last = line.substring(DATA.length());
        JsonNode event = Json.MAPPER.readTree(last);
        if (wanted.test(event)) {
          return event;
        }
      }
    }
    throw new AssertionError(
        "no event within %s: %s. The last: %s".formatted(patience, what, last));
  }

  @Override
  public void close() throws IOException {
    lines.close();
  }
}
