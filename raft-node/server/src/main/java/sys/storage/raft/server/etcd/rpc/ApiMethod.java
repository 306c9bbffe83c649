package sys.storage.raft.server.etcd.rpc;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import java.util.List;

/**
 * A method of a gRPC service.
 *
 * @param request an empty message of the method's request type
 */
public record ApiMethod(ServerMethodDefinition<Message, Message> definition, Message request) {

  /** Returns all methods of services that were generated from {@code .proto} files. */
  public static List<ApiMethod> allOf(List<ServerServiceDefinition> services) {
    return services.stream()
        .flatMap(service -> service.getMethods().stream())
        .map(ApiMethod::of)
        .toList();
  }

  @SuppressWarnings("unchecked") // Generated services use only protobuf messages.
  private static ApiMethod of(ServerMethodDefinition<?, ?> method) {
    if (method.getMethodDescriptor().getRequestMarshaller() instanceof PrototypeMarshaller<?> types
        && types.getMessagePrototype() instanceof Message request) {
      return new ApiMethod((ServerMethodDefinition<Message, Message>) method, request);
    }
    throw new IllegalArgumentException(
        method.getMethodDescriptor().getFullMethodName() + " does not take a protobuf message");
  }
}
