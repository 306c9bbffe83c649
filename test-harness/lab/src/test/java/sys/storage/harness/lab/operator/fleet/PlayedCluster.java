package sys.storage.harness.lab.operator.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.client.tls.Certificates;
import sys.storage.raft.client.tls.PrivateKeys;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;

/**
 * The admin API of three members that take no memory or CPU time. They are all voters as soon as
 * the first has been bootstrapped, and they always agree.
 */
final class PlayedCluster implements AutoCloseable {

  static final int SIZE = 3;

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int ADMIN_PORT = 9090;
  private static final int INDEX = 7;

  private final List<Map<String, String>> members;
  private final Map<String, String> users = new ConcurrentHashMap<>();
  private final Set<Closeable> sockets = ConcurrentHashMap.newKeySet();
  private volatile String clusterId = "";
  private volatile String rootPasswordVersion = "";
  private volatile Duration delay = Duration.ZERO;
  private volatile long confirmedAt;
  private final AtomicLong calls = new AtomicLong();

  PlayedCluster(String name) {
    members =
        IntStream.range(0, SIZE)
            .mapToObj(
                it -> Map.of("name", name + "-" + it, "incarnation", UUID.randomUUID().toString()))
            .toList();
  }

  /** Makes each answer take this long. */
  void answerAfter(Duration time) {
    delay = time;
  }

  boolean isQuick() {
    return delay.isZero();
  }

  /** Returns the {@link System#nanoTime} at which the operator last asked the leader to confirm. */
  long confirmedAt() {
    return confirmedAt;
  }

  long calls() {
    return calls.get();
  }

  boolean hasUser(String name) {
    return users.containsKey(name);
  }

  void start(int ordinal, String address, MemberKeyMaterial files)
      throws IOException, GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        PrivateKeys.keyManagers(files.key(), Certificates.chain(files.chain())), null, null);
    ServerSocket server =
        context
            .getServerSocketFactory()
            .createServerSocket(ADMIN_PORT, 50, InetAddress.ofLiteral(address));
    String notAfter = files.notAfter().toString();
    untilClosed(
        server,
        () -> {
          Socket socket = server.accept();
          socket.setTcpNoDelay(true);
          var in =
              new BufferedReader(
                  new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
          untilClosed(socket, () -> serve(in, socket.getOutputStream(), ordinal, notAfter));
        });
  }

  @FunctionalInterface
  private interface Step {
    void take() throws IOException, InterruptedException;
  }

  private void untilClosed(Closeable socket, Step step) {
    sockets.add(socket);
    Thread.startVirtualThread(
        new FutureTask<>(() -> {
          try (socket) {
            while (true) {
              step.take();
            }
          } finally {
            sockets.remove(socket);
          }
        }));
  }

  private void serve(BufferedReader in, OutputStream out, int ordinal, String notAfter)
      throws IOException, InterruptedException {
    List<String> head = in.lines().takeWhile(line -> !line.isEmpty()).toList();
    if (head.isEmpty()) {
      throw new EOFException();
    }
    var body = new StringBuilder();
    for (String line : head) {
      if (line.toLowerCase(Locale.ROOT).startsWith("content-length: ")) {
        for (int left = Integer.parseInt(line.substring(line.indexOf(' ') + 1)); left > 0; left--) {
          body.append((char) in.read());
        }
      }
    }
    calls.incrementAndGet();
    Thread.sleep(delay);
    String path = head.getFirst().split(" ", -1)[1];
    String answer =
        JSON.writeValueAsString(
            path.contains("/status")
                ? status(path, ordinal, notAfter)
                : change(path, JSON.readTree(body.toString())));
    out.write(
        "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(answer.length(), answer)
            .getBytes(StandardCharsets.US_ASCII));
  }

  private ObjectNode change(String path, JsonNode request) {
    if (path.endsWith("/bootstrap")) {
      clusterId = request.path("clusterId").asText();
    } else if (path.endsWith("/root-password")) {
      rootPasswordVersion = request.path("version").asText();
    } else if (path.endsWith("/declare-user")) {
      users.put(request.path("name").asText(), request.path("owner").asText());
    } else if (path.endsWith("/remove-user")) {
      users.remove(request.path("name").asText());
    }
    ObjectNode answer = JSON.createObjectNode().put("alreadyDone", true).put("term", 2);
    answer
        .put("authEnabled", !rootPasswordVersion.isEmpty())
        .put("required", false)
        .put("authorities", "");
    answer.put("hasPassword", true).putArray("quotas");
    return answer.putPOJO("owners", users).putPOJO("configuration", configuration());
  }

  private Map<String, Object> configuration() {
    boolean born = !clusterId.isEmpty();
    return Map.of(
        "index",
        born ? INDEX : 0,
        "committed",
        born,
        "voters",
        born ? members : List.of(),
        "outgoing",
        List.of(),
        "learners",
        List.of(),
        "learnersNext",
        List.of());
  }

  private ObjectNode status(String path, int ordinal, String notAfter) {
    if (path.contains("linearizable")) {
      confirmedAt = System.nanoTime();
    }
    boolean born = !clusterId.isEmpty();
    ObjectNode status = JSON.createObjectNode().putPOJO("member", members.get(ordinal));
    status.put("state", born ? "active" : "blank").put("mode", "safe");
    status.put("role", !born ? "blank" : ordinal == 0 ? "leader" : "follower");
    for (String field :
        List.of("term", "lastTerm", "commitIndex", "appliedIndex", "durableIndex", "lastIndex")) {
      status.put(field, born ? INDEX : 0);
    }
    status.put("operatorEpoch", born ? 1 : 0).put("snapshotIndex", 0).put("revision", 0);
    status.putPOJO("configuration", configuration()).putArray("violations");
    int level = FeatureLevel.HIGHEST;
    status.putObject("featureLevel").put("present", born ? level : 0).put("highest", level);
    ObjectNode auth = status.putObject("auth").put("required", true);
    auth.put("enabled", !rootPasswordVersion.isEmpty());
    if (!rootPasswordVersion.isEmpty()) {
      auth.put("rootPasswordVersion", rootPasswordVersion);
    }
    status.putObject("tls").put("mode", "required").put("notAfter", notAfter);
    ArrayNode peers = status.putArray("peers");
    if (born) {
      status
          .put("clusterId", clusterId)
          .put("stateBytes", 1 << 20)
          .putPOJO("leader", members.getFirst());
      for (int peer = 1; ordinal == 0 && peer < SIZE; peer++) {
        ObjectNode it = peers.addObject().putPOJO("member", members.get(peer));
        it.put("replication", "replicate").put("matchIndex", INDEX).put("lag", 0);
        it.put("active", true).put("caughtUp", true).put("millisSinceContact", 50);
      }
    }
    return status;
  }

  @Override
  public void close() throws IOException {
    for (Closeable socket : sockets) {
      socket.close();
    }
  }
}
