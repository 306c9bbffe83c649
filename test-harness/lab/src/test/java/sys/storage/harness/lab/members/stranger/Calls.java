package sys.storage.harness.lab.members.stranger;

import com.google.common.base.Suppliers;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import sys.storage.harness.lab.members.overload.RpcTypes;
import sys.storage.raft.engine.member.FatalErrorHandler;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.engine.storage.directory.PeerHosts;
import sys.storage.raft.server.process.HostTemplatePeerAddresses;
import sys.storage.raft.server.process.NodeProcess;
import sys.storage.raft.server.process.settings.NodeSettings;

/** Every route and RPC that a member has, from the tables that it serves them by. */
final class Calls {

  private static final Supplier<NodeProcess.Routes> ROUTES = Suppliers.memoize(Calls::readRoutes);

  private Calls() {}

  static NodeProcess.Routes routes() {
    return ROUTES.get();
  }

  private static NodeProcess.Routes readRoutes() {
    try {
      var settings = new NodeSettings();
      settings.name = "table";
      settings.bindAddress = "127.0.0.1";
      settings.dataDir = Files.createTempDirectory("routes");
      settings.clientPort = 0;
      settings.etcdPort = 0;
      settings.peerPort = 0;
      settings.adminPort = 0;
      try (var member =
          NodeProcess.start(
              settings,
              MemberOptions.of(300, Duration.ofHours(1), 0),
              new HostTemplatePeerAddresses(PeerHosts.parse("127.0.0.1"), 1, 1, 1, 1),
              new Failing(),
              () -> false)) {
        return member.routes();
      } finally {
        MoreFiles.deleteRecursively(settings.dataDir, RecursiveDeleteOption.ALLOW_INSECURE);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static List<Descriptors.MethodDescriptor> rpcs() {
    return RpcTypes.methods().toList();
  }

  /** Returns a request with a value in each field, which passes the checks before the login's. */
  static Message request(Descriptors.Descriptor type) {
    return filled(type, 0);
  }

  private static Message filled(Descriptors.Descriptor type, int depth) {
    DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
    for (Descriptors.FieldDescriptor field : type.getFields()) {
      boolean later =
          field.getContainingOneof() != null && message.hasOneof(field.getContainingOneof());
      if (later || Set.of("range_end", "hashedPassword", "service").contains(field.getName())) {
        continue;
      }
      Optional<Object> value =
          switch (field.getJavaType()) {
            case BYTE_STRING -> Optional.of(ByteString.copyFromUtf8("k"));
            case STRING -> Optional.of("k");
            case LONG ->
                Optional.<Object>of(60L).filter(_ -> Set.of("ID", "TTL").contains(field.getName()));
            case MESSAGE ->
                depth < 3
                    ? Optional.of(filled(field.getMessageType(), depth + 1))
                    : Optional.empty();
            case INT, FLOAT, DOUBLE, BOOLEAN, ENUM -> Optional.empty();
          };
      value.ifPresent(it -> message.setField(field, field.isRepeated() ? List.of(it) : it));
    }
    return message.build();
  }

  private static final class Failing implements FatalErrorHandler {
    @Override
    public void storageFailed(Throwable cause) {
      throw new AssertionError(cause);
    }

    @Override
    public void restartAs(String role) {
      throw new AssertionError(role);
    }

    @Override
    public void threadDied(Thread thread, Throwable cause) {
      throw new AssertionError(cause);
    }

    @Override
    public void invariantViolated(Throwable cause) {
      throw new AssertionError(cause);
    }
  }
}
