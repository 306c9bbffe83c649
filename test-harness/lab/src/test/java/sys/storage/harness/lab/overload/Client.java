package sys.storage.harness.lab.overload;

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
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import sys.storage.harness.lab.nodes.NodeProcess;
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
   */
  record Manner(Pace pace, GrpcConnection.Window window, int streams) {
    static final Manner PLAIN = new Manner(Pace.Reader.FAST, GrpcConnection.Window.HUGE, 1);
  }

  private final HttpClient http;
  private final NodeProcess member;
  private final Manner manner;
  private final byte[] part = new byte[Pace.PART_BYTES];
  private Optional<GrpcConnection> grpc = Optional.empty();

  Client(HttpClient http, NodeProcess member, Manner manner) {
    this.http = http;
    this.member = member;
    this.manner = manner;
  }

  /** Returns a reply for each stream. */
  List<Reply> grpc(String method, List<? extends Message> messages)
      throws IOException, InterruptedException {
    if (grpc.isEmpty()) {
      grpc = Optional.of(new GrpcConnection(member.etcd(), http.sslContext(), manner.window()));
    }
    try {
      return grpc.orElseThrow().call(method, messages, manner.streams(), manner.pace());
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /** Calls the JSON gateway of the etcd API. */
  Reply gateway(String path, List<? extends Message> messages)
      throws IOException, InterruptedException {
    String body = messages.stream().map(GatewayJson::of).collect(Collectors.joining("\n"));
    return send(member.etcd().resolve(path), "POST", body);
  }

  /** Calls the client port. An empty body is not sent. */
  Reply http(String method, String pathAndQuery, String body)
      throws IOException, InterruptedException {
    return send(member.api().resolve(pathAndQuery), method, body);
  }

  private Reply send(URI address, String method, String body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(address)
            .header("Content-Type", "application/json")
            .method(
                method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
            .build();
    HttpResponse<InputStream> response = http.send(request, BodyHandlers.ofInputStream());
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
    return StreamExchange.run(http, address, requests, manner.pace());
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
