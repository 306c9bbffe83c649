package sys.storage.harness.lab.members.overload;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.api.AnnotationsProto;
import com.google.common.reflect.ClassPath;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Message;
import io.grpc.ServiceDescriptor;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.protobuf.ProtoServiceDescriptorSupplier;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import sys.storage.raft.etcd.api.KVGrpc;

/** Makes request types of the service descriptors, so that a new RPC or service is tested too. */
public final class RpcTypes {

  private RpcTypes() {}

  static Stream<RequestType> all() {
    return methods().flatMap(RpcTypes::of);
  }

  /** Returns every RPC of the etcd port. */
  public static Stream<MethodDescriptor> methods() {
    Stream<ServiceDescriptor> standard =
        Stream.of(HealthGrpc.getServiceDescriptor(), ServerReflectionGrpc.getServiceDescriptor());
    return Stream.concat(etcdServices(), standard)
        .map(service ->
            (ProtoServiceDescriptorSupplier) Objects.requireNonNull(service.getSchemaDescriptor()))
        .flatMap(schema -> schema.getServiceDescriptor().getMethods().stream())
        .sorted(Comparator.comparing(MethodDescriptor::getFullName));
  }

  /** protoc makes a class named {@code …Grpc} of each service. */
  private static Stream<ServiceDescriptor> etcdServices() {
    try {
      var services = new ArrayList<ServiceDescriptor>();
      for (ClassPath.ClassInfo type :
          ClassPath.from(KVGrpc.class.getClassLoader())
              .getTopLevelClasses(KVGrpc.class.getPackageName())) {
        if (type.getSimpleName().endsWith("Grpc")) {
          services.add(
              (ServiceDescriptor) type.load().getMethod("getServiceDescriptor").invoke(null));
        }
      }
      assertThat(services)
          .as("the services on the class path")
          .contains(KVGrpc.getServiceDescriptor());
      return services.stream();
    } catch (IOException | ReflectiveOperationException e) {
      throw new IllegalStateException("the services of the etcd API cannot be listed", e);
    }
  }

  private static Stream<RequestType> of(MethodDescriptor method) {
    String name = method.getService().getName() + "." + method.getName();
    String fullName = method.getService().getFullName() + "/" + method.getName();
    String path = method.getOptions().getExtension(AnnotationsProto.http).getPost();
    int weight = weight(method);
    var grpc =
        new RequestType(
            "gRPC " + name,
            weight,
            (client, data, random) -> client.grpc(fullName, messages(method, data, random)));
    var json =
        new RequestType(
            "JSON " + name,
            Math.ceilDiv(weight, 2),
            (client, data, random) ->
                List.of(client.gateway(path, messages(method, data, random))));
    return path.isEmpty() ? Stream.of(grpc) : Stream.of(grpc, json);
  }

  private static List<Message> messages(MethodDescriptor method, DataSet data, Random random) {
    int count = method.isClientStreaming() ? 1 + random.nextInt(4) : 1;
    return Stream.generate(() -> MessageFiller.fill(method.getInputType(), data, random))
        .limit(count)
        .toList();
  }

  private static int weight(MethodDescriptor method) {
    if (hasField(method.getInputType(), "key", new HashSet<>())
        && hasField(method.getOutputType(), "value", new HashSet<>())) {
      return 2 * RequestType.HEAVY;
    }
    return method.isServerStreaming() ? RequestType.HEAVY / 4 : RequestType.LIGHT;
  }

  private static boolean hasField(Descriptor type, String name, Set<Descriptor> seen) {
    return seen.add(type)
        && type.getFields().stream()
            .anyMatch(field ->
                field.getName().equals(name)
                    || (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                        && hasField(field.getMessageType(), name, seen)));
  }
}
