package sys.storage.raft.server.cluster.routing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import sys.storage.raft.server.TestNode;

/** An HTTP request with exactly these headers. Each character of a body stands for one byte. */
record HttpCall(String method, String path, Map<String, String> headers, String body) {

  private static final List<String> COMPARED_HEADERS =
      List.of("Content-Type", "ETag", "Vary", "Cache-Control", "Allow", "WWW-Authenticate");

  /** Returns the status, the headers that do not depend on the member, and the body. */
  String whole(URI port) throws IOException, InterruptedException {
    var response = send(port, HttpResponse.BodyHandlers.ofString(ISO_8859_1));
    return head(response) + response.body();
  }

  /** Describes the response up to its first line of JSON, because the body may never end. */
  String firstLine(URI port) throws IOException, InterruptedException {
    var response = send(port, HttpResponse.BodyHandlers.ofLines());
    try (Stream<String> lines = response.body()) {
      return head(response) + lines.filter(line -> line.contains("{")).findFirst().orElse("");
    }
  }

  /** Describes the response without its body. */
  String withoutBody(URI port) throws IOException, InterruptedException {
    var response = send(port, HttpResponse.BodyHandlers.ofInputStream());
    response.body().close();
    return head(response);
  }

  private static String head(HttpResponse<?> response) {
    return "%d %s "
        .formatted(
            response.statusCode(),
            COMPARED_HEADERS.stream().map(response.headers()::allValues).toList());
  }

  private <T> HttpResponse<T> send(URI port, HttpResponse.BodyHandler<T> reader)
      throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(port.resolve(path))
            .timeout(Duration.ofMinutes(1))
            .method(method, HttpRequest.BodyPublishers.ofString(body, ISO_8859_1));
    headers.forEach(request::header);
    return TestNode.HTTP.send(request.build(), reader);
  }
}
