package sys.storage.raft.node.gateway;

import com.google.api.AnnotationsProto;
import com.google.api.HttpRule;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Maps HTTP paths to gRPC methods. The paths come from the {@code google.api.http} option in the
 * {@code .proto} files.
 */
final class Routes {

  private static final String VERSION = "/v3/";

  /** The path prefix that clients of etcd 3.3 use. */
  private static final String FORMER_VERSION = "/v3beta/";

  /**
   * A gRPC method that the gateway exposes.
   *
   * @param request an empty message of the method's request type
   */
  record Route(ServerMethodDefinition<Message, Message> method, Message request) {}

  private final Map<String, Route> routes = new HashMap<>();

  Routes(List<ServerServiceDefinition> services) {
    services.forEach(service -> service.getMethods().forEach(this::add));
  }

  private void add(ServerMethodDefinition<?, ?> method) {
    if (!(method.getMethodDescriptor().getSchemaDescriptor()
            instanceof ProtoMethodDescriptorSupplier schema)
        || !(method.getMethodDescriptor().getRequestMarshaller()
            instanceof PrototypeMarshaller<?> requests)
        || !(requests.getMessagePrototype() instanceof Message request)) {
      return;
    }
    HttpRule rule = schema.getMethodDescriptor().getOptions().getExtension(AnnotationsProto.http);
    if (rule.getPost().isEmpty()) {
      return;
    }
    @SuppressWarnings("unchecked") // The generated services use only this message type.
    var route = new Route((ServerMethodDefinition<Message, Message>) method, request);
    routes.put(rule.getPost(), route);
    rule.getAdditionalBindingsList().forEach(other -> routes.put(other.getPost(), route));
  }

  static boolean isOne(String path) {
    return path.startsWith(VERSION) || path.startsWith(FORMER_VERSION);
  }

  Optional<Route> find(String path) {
    String present =
        path.startsWith(FORMER_VERSION) ? VERSION + path.substring(FORMER_VERSION.length()) : path;
    return Optional.ofNullable(routes.get(present));
  }
}
