package sys.storage.raft.server.etcd;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthRoleAddRequest;
import sys.storage.raft.etcd.api.AuthRoleGrantPermissionRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.AuthenticateRequest;
import sys.storage.raft.etcd.api.AuthenticateResponse;
import sys.storage.raft.etcd.api.Permission;
import sys.storage.raft.server.testing.EtcdClient;

/** Sends any request of the Auth service to one server. */
record AuthClient(Channel channel) {

  static Message prototype(MethodDescriptor<?, ?> method) {
    var requests = (PrototypeMarshaller<?>) method.getRequestMarshaller();
    return (Message) Objects.requireNonNull(requests.getMessagePrototype());
  }

  /** Returns a bcrypt hash with the lowest cost. */
  static String hash(String password) {
    return OpenBSDBCrypt.generate(password.toCharArray(), new byte[16], 4);
  }

  static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  @SuppressWarnings("unchecked") // The method is chosen by the type of its request.
  Message send(Message.Builder request) {
    var method =
        (MethodDescriptor<Message, Message>)
            AuthGrpc.getServiceDescriptor().getMethods().stream()
                .filter(it -> prototype(it).equals(request.getDefaultInstanceForType()))
                .findFirst()
                .orElseThrow();
    return ClientCalls.blockingUnaryCall(
        channel, method, CallOptions.DEFAULT.withWaitForReady(), request.build());
  }

  AuthClient withHeader(String name, String value) {
    var headers = new Metadata();
    headers.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value);
    return new AuthClient(
        ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers)));
  }

  AuthClient logIn(String user, String password) {
    Message response = send(AuthenticateRequest.newBuilder().setName(user).setPassword(password));
    return withHeader("token", ((AuthenticateResponse) response).getToken());
  }

  /** Adds a user with a role of the same name, which may use the keys from each KEY to KEY~. */
  void addUser(String name, String password, String... keys) {
    send(AuthUserAddRequest.newBuilder().setName(name).setPassword(password));
    send(AuthRoleAddRequest.newBuilder().setName(name));
    send(AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name));
    for (String key : keys) {
      var permission =
          Permission.newBuilder()
              .setPermType(Permission.Type.READWRITE)
              .setKey(EtcdClient.bytes(key))
              .setRangeEnd(EtcdClient.bytes(key + "~"));
      send(AuthRoleGrantPermissionRequest.newBuilder().setName(name).setPerm(permission));
    }
  }
}
