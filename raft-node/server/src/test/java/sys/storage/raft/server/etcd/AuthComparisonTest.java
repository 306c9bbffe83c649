package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthRoleDeleteRequest;
import sys.storage.raft.etcd.api.AuthRoleGetRequest;
import sys.storage.raft.etcd.api.AuthStatusRequest;
import sys.storage.raft.etcd.api.AuthStatusResponse;
import sys.storage.raft.etcd.api.AuthUserDeleteRequest;
import sys.storage.raft.etcd.api.AuthUserGetRequest;
import sys.storage.raft.etcd.api.AuthenticateRequest;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.RealEtcd;
import sys.storage.raft.server.testing.TestCluster;

/**
 * Sends each request of the Auth service to a real etcd and to a follower, with every combination
 * of set and unset fields. Each request meets the same accounts. The test compares the response
 * and, after a change, the accounts and who can log in. {@code make suite NAME=test-etcd} runs it.
 */
@Tag("etcd")
class AuthComparisonTest {

  /** The name of a user and of a role that exist before each request. */
  private static final String PRESENT = "present";

  private static final String ABSENT = "absent";

  /** The empty password is missing, because only etcd accepts it. */
  private static final List<String> PASSWORDS = List.of("first", "plain", "hashed");

  private static final String NO_PASSWORD_IN_ETCD =
      "UNKNOWN: auth: authentication failed, password was given for no password user";

  @Test
  void everyFieldMeansWhatItMeansInEtcd(@TempDir Path directory) throws IOException {
    try (RealEtcd etcd = RealEtcd.start(directory);
        TestCluster cluster = TestCluster.withEtcd(directory, 2);
        var real = new EtcdClient(etcd.address())) {
      var expected = new Server(new AuthClient(real.channel()));
      var actual = new Server(new AuthClient(cluster.etcd(cluster.follower()).channel()));
      var differences = new ArrayList<String>();
      int requests = 0;
      for (MethodDescriptor<?, ?> method : AuthGrpc.getServiceDescriptor().getMethods()) {
        for (Message request : combinations(AuthClient.prototype(method))) {
          requests++;
          List<String> wanted = expected.effectsOf(request);
          List<String> found = actual.effectsOf(request);
          if (!found.equals(wanted)) {
            differences.add(
                "%s {%s}%n  etcd: %s%n  here: %s%n"
                    .formatted(method.getBareMethodName(), text(request), wanted, found));
          }
        }
      }
      assertThat(differences).isEmpty();
      System.out.printf("etcd: %d Auth requests, the same answers and logins%n", requests);
    }
  }

  private static List<Message> combinations(Message empty) {
    var messages = new ArrayList<>(List.of(empty));
    for (FieldDescriptor field : empty.getDescriptorForType().getFields()) {
      for (Message unset : List.copyOf(messages)) {
        for (Object value : values(empty, field)) {
          messages.add(unset.toBuilder().setField(field, value).build());
        }
      }
    }
    return messages.stream().distinct().toList();
  }

  private static List<?> values(Message parent, FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case MESSAGE -> combinations((Message) parent.getField(field));
      case BOOLEAN -> List.of(true);
      case ENUM -> field.getEnumType().getValues();
      case BYTE_STRING -> List.of(EtcdClient.bytes(field.getName().equals("key") ? "a" : "a~"));
      case STRING ->
          switch (field.getName()) {
            case "password" -> List.of("plain");
            case "hashedPassword" ->
                List.of(
                    AuthClient.base64(AuthClient.hash("hashed") + "\n") + "\n",
                    AuthClient.base64("no hash"));
            default -> List.of(PRESENT, ABSENT);
          };
      default -> throw new AssertionError("add values for " + field.getFullName());
    };
  }

  private static String text(Message message) {
    Message.Builder comparable = message.toBuilder();
    message.getAllFields().keySet().stream()
        .filter(field -> Set.of("header", "token").contains(field.getName()))
        .forEach(comparable::clearField);
    return TextFormat.printer().emittingSingleLine(true).printToString(comparable);
  }

  private static final class Server {
    private static final String OK = "OK ";

    private final AuthClient anonymous;
    private AuthClient root;

    private Server(AuthClient anonymous) {
      this.anonymous = anonymous;
      anonymous.addUser("root", "secret");
      this.root = enable();
      reset();
    }

    private AuthClient enable() {
      anonymous.send(AuthEnableRequest.newBuilder());
      return anonymous.logIn("root", "secret");
    }

    private void reset() {
      if (!status().getEnabled()) {
        root = enable();
      }
      for (String name : List.of(PRESENT, ABSENT)) {
        var _ = answer(root, AuthUserDeleteRequest.newBuilder().setName(name));
        var _ = answer(root, AuthRoleDeleteRequest.newBuilder().setRole(name));
      }
      root.addUser(PRESENT, "first", "a");
    }

    private AuthStatusResponse status() {
      return (AuthStatusResponse) root.send(AuthStatusRequest.newBuilder());
    }

    private List<String> effectsOf(Message request) {
      long before = status().getAuthRevision();
      var effects = new ArrayList<>(List.of(answer(root, request.toBuilder())));
      if (status().getAuthRevision() != before) {
        for (String name : List.of(PRESENT, ABSENT)) {
          effects.add(answer(root, AuthUserGetRequest.newBuilder().setName(name)));
          effects.add(permissions(name));
          PASSWORDS.forEach(password -> effects.add(login(name, password)));
        }
        reset();
      }
      return effects;
    }

    /** etcd does not define the order of the permissions that begin at the same key. */
    private String permissions(String role) {
      String answer = answer(root, AuthRoleGetRequest.newBuilder().setRole(role));
      return Pattern.compile("perm ")
          .splitAsStream(answer)
          .map(String::strip)
          .sorted()
          .toList()
          .toString();
    }

    /** A member does not tell a client that a user exists but has no password. */
    private String login(String name, String password) {
      String answer =
          answer(anonymous, AuthenticateRequest.newBuilder().setName(name).setPassword(password));
      boolean refused =
          answer.equals(NO_PASSWORD_IN_ETCD)
              || answer.equals("INVALID_ARGUMENT: " + EtcdFailure.Reason.AUTH_FAILED.text());
      return "%s:%s %s".formatted(name, password, refused ? "refused" : answer);
    }

    private static String answer(AuthClient client, Message.Builder request) {
      try {
        return OK + text(client.send(request));
      } catch (StatusRuntimeException refused) {
        return refused.getStatus().getCode() + ": " + refused.getStatus().getDescription();
      }
    }
  }
}
