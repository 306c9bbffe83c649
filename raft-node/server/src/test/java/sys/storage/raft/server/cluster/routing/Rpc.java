package sys.storage.raft.server.cluster.routing;

import com.google.api.AnnotationsProto;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import sys.storage.raft.client.Json;
import sys.storage.raft.etcd.api.ElectionProto;
import sys.storage.raft.etcd.api.LockProto;
import sys.storage.raft.etcd.api.RpcProto;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;

/** A call of the etcd API. Its result is the first response as JSON, or the error. */
record Rpc(Descriptors.MethodDescriptor method, DynamicMessage request) {

  static Stream<Descriptors.MethodDescriptor> methods() {
    return Stream.of(
            RpcProto.getDescriptor(), LockProto.getDescriptor(), ElectionProto.getDescriptor())
        .flatMap(file -> file.getServices().stream())
        .flatMap(service -> service.getMethods().stream());
  }

  /**
   * @param line the method's name, followed by the request in protobuf's text format
   */
  static Rpc parse(String line) throws IOException {
    String name = line.split(" ", 2)[0];
    var method = methods().filter(it -> it.getName().equals(name)).findFirst().orElseThrow();
    var request = DynamicMessage.newBuilder(method.getInputType());
    TextFormat.merge(line.substring(name.length()), request);
    return new Rpc(method, request.build());
  }

  String overGrpc(EtcdClient client, Map<String, String> headers) throws Exception {
    var metadata = new Metadata();
    headers.forEach((name, value) ->
        metadata.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value));
    Channel channel =
        ClientInterceptors.intercept(
            client.channel(), MetadataUtils.newAttachHeadersInterceptor(metadata));
    var call =
        MethodDescriptor.newBuilder(
                ProtoUtils.marshaller(request),
                ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(method.getOutputType())))
            .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
            .setFullMethodName(method.getService().getFullName() + "/" + method.getName())
            .build();
    CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.MINUTES);
    try (var scope = Context.current().withCancellation()) {
      var responses =
          scope.call(
              () -> ClientCalls.blockingServerStreamingCall(channel, call, options, request));
      return "OK " + json(responses.next());
    } catch (StatusRuntimeException e) {
      return String.valueOf(e.getMessage());
    }
  }

  String overGateway(TestNode member, Map<String, String> headers) throws Exception {
    String path = method.getOptions().getExtension(AnnotationsProto.http).getPost();
    return new HttpCall("POST", path, headers, json(request))
        .firstLine(URI.create("http://" + member.etcd()));
  }

  private static String json(Message message) throws IOException {
    return Json.MAPPER.writeValueAsString(plain(message));
  }

  private static Object plain(Object value) {
    return switch (value) {
      case Message message -> {
        var fields = new LinkedHashMap<String, Object>();
        message.getAllFields().forEach((field, it) -> fields.put(field.getName(), plain(it)));
        yield fields;
      }
      case List<?> list -> list.stream().map(Rpc::plain).toList();
      case ByteString bytes -> bytes.toByteArray();
      case Boolean flag -> flag;
      default -> value.toString();
    };
  }
}
