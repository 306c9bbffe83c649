package sys.storage.raft.server.etcd.gateway;

import com.google.api.AnnotationsProto;
import com.google.api.HttpRule;
import com.google.common.base.Suppliers;
import com.google.protobuf.Descriptors.Descriptor;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import sys.storage.raft.server.etcd.rpc.ApiMethod;

/**
 * Maps HTTP paths to gRPC methods. The paths come from the {@code google.api.http} option in the
 * {@code .proto} files.
 */
final class Routes {

  private static final String VERSION = "/v3/";

  /** The path prefix that clients of etcd 3.3 use. */
  private static final String FORMER_VERSION = "/v3beta/";

  /** A gRPC method that the gateway exposes. */
  record Route(ApiMethod method, Descriptor response) {}

  /** The first request parses the descriptors, because gRPC clients never need them. */
  private final Supplier<Map<String, Route>> routes;

  Routes(List<ApiMethod> methods) {
    routes = Suppliers.memoize(() -> byPath(methods));
  }

  private static Map<String, Route> byPath(List<ApiMethod> methods) {
    var routes = new HashMap<String, Route>();
    methods.forEach(method -> add(method, routes));
    return routes;
  }

  private static void add(ApiMethod method, Map<String, Route> routes) {
    if (!(method.definition().getMethodDescriptor().getSchemaDescriptor()
        instanceof ProtoMethodDescriptorSupplier schema)) {
      return;
    }
    HttpRule rule = schema.getMethodDescriptor().getOptions().getExtension(AnnotationsProto.http);
    if (rule.getPost().isEmpty()) {
      return;
    }
    var route = new Route(method, schema.getMethodDescriptor().getOutputType());
    routes.put(rule.getPost(), route);
    rule.getAdditionalBindingsList().forEach(other -> routes.put(other.getPost(), route));
  }

  static boolean isOne(String path) {
    return path.startsWith(VERSION) || path.startsWith(FORMER_VERSION);
  }

  Optional<Route> find(String path) {
    String present =
        path.startsWith(FORMER_VERSION) ? VERSION + path.substring(FORMER_VERSION.length()) : path;
    return Optional.ofNullable(routes.get().get(present));
  }
}
