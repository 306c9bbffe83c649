package sys.storage.raft.server.testing;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import sys.storage.raft.server.TestNode;

/**
 * What a port answers, read from the node as it runs: a test of all routes cannot forget a new one.
 *
 * @param path with a value for each parameter
 */
public record Route(String method, String path) {

  /** Finds the routes of the admin API. */
  public static List<Route> ofAdministrators(TestNode node) {
    return of(node.process().routes().admin());
  }

  /** Finds the routes for clients. */
  public static List<Route> ofClients(TestNode node) {
    return of(node.process().routes().client());
  }

  private static List<Route> of(List<String> routes) {
    return routes.stream()
        .map(route -> route.replaceAll("[<{][^>}]+[>}]", "x").split(" ", 2))
        .map(words -> new Route(words[0], words[1]))
        .toList();
  }

  /** Sends an empty object, and nothing that says who asks. */
  public HttpResponse<String> ask(HttpClient http, URI port)
      throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(port.resolve(path))
            .timeout(Duration.ofMinutes(2))
            .header("Content-Type", "application/json")
            .method(method, BodyPublishers.ofString("{}"))
            .build(),
        BodyHandlers.ofString());
  }
}
