package sys.storage.harness.kubernetes.server;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.harness.kubernetes.api.ApiError;
import sys.storage.harness.kubernetes.api.ResourceApi;
import sys.storage.harness.kubernetes.json.Json;

/** Answers the requests of the API, however they have arrived. Thread-safe. */
final class Router {
  private static final Logger LOG = LoggerFactory.getLogger(Router.class);

  private final ResourceHandler resources;
  private final DiscoveryHandler discovery;
  private final OpenApiHandler openApi;
  private final RequestCounts counts = new RequestCounts();

  Router(ResourceApi api, PodLogs logs) {
    resources = new ResourceHandler(api, logs);
    discovery = new DiscoveryHandler(api.types());
    openApi = new OpenApiHandler(api.types());
  }

  /** Answers failures too: refusals, and bugs as the real server reports its own. */
  Response answer(Request request) throws IOException {
    try {
      return route(request);
    } catch (ApiError e) {
      return Response.Document.of(e, request.warnings());
    } catch (RuntimeException e) {
      LOG.error("{} /{} failed", request.method(), String.join("/", request.path()), e);
      return Response.Document.of(ApiError.internal(e.toString()), request.warnings());
    }
  }

  private Response route(Request request) throws IOException {
    List<String> path = request.path();
    if (path.isEmpty()) {
      return Response.Document.ok(Json.of(Map.of("paths", List.of("/api", "/apis"))));
    }
    return switch (path.getFirst()) {
      case "api", "apis" ->
          ResourcePath.parse(path)
              .map(p -> {
                counts.count(request.method(), p);
                return resources.handle(request, p);
              })
              .orElseGet(() -> discovery.handle(request));
      case "openapi" -> openApi.handle(request);
      case "version" -> Response.Document.ok(discovery.version());
      case "metrics" -> new Response.Text(200, counts.text());
      case "healthz", "livez", "readyz" -> new Response.Text(200, "ok");
      default -> throw ApiError.noSuchPath();
    };
  }
}
