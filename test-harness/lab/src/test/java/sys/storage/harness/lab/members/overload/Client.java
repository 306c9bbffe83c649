package sys.storage.harness.lab.members.overload;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import sys.storage.harness.lab.members.nodes.NodeProcess;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.stream.StreamRequest;

/**
 * One client of one member, over any protocol. It discards responses as they arrive. One thread;
 * interrupting a virtual thread ends its request.
 */
final class Client implements AutoCloseable {

  /**
   * How a client treats a member.
   *
   * @param streams how many copies of a gRPC call it makes at once, on its one connection
   * @param deadline the timeout of its calls of the etcd API
   */
  record Manner(Pace pace, GrpcConnection.Window window, int streams, Optional<Duration> deadline) {
    static final Manner PLAIN = new Manner(Pace.Reader.FAST, GrpcConnection.Window.HUGE, 1);

    Manner(Pace pace, GrpcConnection.Window window, int streams) {
      this(pace, window, streams, Optional.empty());
    }
  }

  private final HttpClient http;
  private final NodeProcess member;
  private final Manner manner;
  private final Optional<String> token;
  private final byte[] part = new byte[Pace.PART_BYTES];
  private Optional<GrpcConnection> grpc = Optional.empty();

  Client(HttpClient http, NodeProcess member, Manner manner, Optional<String> token) {
    this.http = http;
    this.member = member;
    this.manner = manner;
    this.token = token;
  }

  private Map<String, String> headers(String path) {
    var headers = new HashMap<String, String>();
    // With the token, this request would turn authentication off for the rest of the load.
    if (!path.endsWith("/AuthDisable") && !path.endsWith("/auth/disable")) {
      token.ifPresent(it -> headers.put("authorization", "Bearer " + it));
    }
    manner.deadline().ifPresent(it -> headers.put("grpc-timeout", it.toMillis() + "m"));
    return headers;
  }

  /** Returns a reply for each stream. */
  List<Reply> grpc(String method, List<? extends Message> messages)
      throws IOException, InterruptedException {
    if (grpc.isEmpty()) {
      grpc = Optional.of(new GrpcConnection(member.etcd(), http.sslContext(), manner.window()));
    }
    try {
      return grpc.orElseThrow()
          .call(method, headers(method), messages, manner.streams(), manner.pace());
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /** Calls the JSON gateway of the etcd API. */
  Reply gateway(String path, List<? extends Message> messages)
      throws IOException, InterruptedException {
    String body = messages.stream().map(GatewayJson::of).collect(Collectors.joining("\n"));
    return send(member.etcd().resolve(path), "POST", headers(path), body);
  }

  /** Calls the client port. An empty body is not sent. */
  Reply http(String method, String pathAndQuery, String body)
      throws IOException, InterruptedException {
    return send(member.api().resolve(pathAndQuery), method, headers(pathAndQuery), body);
  }

  /** Reads a key on the client port with a password. */
  Reply httpAs(Login login) throws IOException, InterruptedException {
    return send(
        member.api().resolve("/kv/any"), "GET", Map.of("authorization", login.authorization()), "");
  }

  private Reply send(URI address, String method, Map<String, String> headers, String body)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(address)
            .header("Content-Type", "application/json")
            .method(
                method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
    headers.forEach(request::header);
    HttpResponse<InputStream> response = http.send(request.build(), BodyHandlers.ofInputStream());
    try (InputStream in = response.body()) {
      long bytes = 0;
      String detail = "";
      for (int read = in.read(part); read >= 0; read = in.read(part)) {
        if (bytes == 0 && response.statusCode() >= 400) {
          detail = new String(part, 0, read, UTF_8);
        }
        bytes += read;
        manner.pace().afterReading(bytes);
      }
      return new Reply(Integer.toString(response.statusCode()), detail, bytes);
    }
  }

  /** Sends one frame on a new WebSocket, and reads a reply for each of its requests. */
  Reply stream(String path, List<StreamRequest> requests) throws IOException, InterruptedException {
    URI address = URI.create(member.api().resolve(path).toString().replaceFirst("^http", "ws"));
    return StreamExchange.run(http, address, headers(path), requests, manner.pace());
  }

  @Override
  public void close() throws IOException {
    Optional<GrpcConnection> open = grpc;
    grpc = Optional.empty();
    if (open.isPresent()) {
      open.get().close();
    }
  }
}
