package sys.storage.raft.node.testing;

import io.javalin.Javalin;
import io.javalin.router.InternalRouter;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import sys.storage.raft.node.TestNode;

/**
 * What a port answers, read from the node as it runs: a test of all routes cannot forget a new one.
 *
 * @param path with a value for each parameter
 */
public record Route(String method, String path) {

  /** Finds the routes of the admin API. */
  public static List<Route> ofAdministrators(TestNode node) throws ReflectiveOperationException {
    return of(node, "internal", "admin");
  }

  /** Finds the routes for clients. */
  public static List<Route> ofClients(TestNode node) throws ReflectiveOperationException {
    return of(node, "clients", "api");
  }

  private static List<Route> of(TestNode node, String part, String port)
      throws ReflectiveOperationException {
    Object http = field(field(field(node.process(), part), port), "port");
    InternalRouter router = ((Javalin) field(http, "javalin")).unsafe.internalRouter;
    return Stream.concat(
            router.allHttpHandlers().stream()
                .filter(found -> found.endpoint.method.isHttpMethod())
                .map(found -> new Route(found.endpoint.method.name(), found.endpoint.path)),
            router.allWsHandlers().stream().map(found -> new Route("GET", found.getPath())))
        .map(route -> new Route(route.method, route.path.replaceAll("[<{][^>}]+[>}]", "x")))
        .distinct()
        .toList();
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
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
