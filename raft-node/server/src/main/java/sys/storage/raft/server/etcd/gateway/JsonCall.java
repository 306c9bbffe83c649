package sys.storage.raft.server.etcd.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.server.etcd.gateway.Routes.Route;
import sys.storage.raft.server.etcd.rpc.ApiCall;
import sys.storage.raft.server.etcd.rpc.ByteSource;
import sys.storage.raft.server.etcd.rpc.CallRegistry;

/** Presents a JSON request to its service as an ordinary gRPC call. */
final class JsonCall extends ApiCall implements GatewayHttpExchange.Listener {

  /** gRPC gateways send this response header, and some of their clients check for it. */
  private static final String[] BY_GRPC = {"Grpc-Metadata-Content-Type", "application/grpc"};

  /** A response up to this size is converted at once, so that it has a {@code Content-Length}. */
  private static final int SHORT_BYTES = 48 << 10;

  private static final int PIECE_BYTES = 1 << 10;
  private static final String TIMEOUT = "grpc-timeout";

  private final GatewayHttpExchange exchange;
  private final Descriptor responseType;
  private final JsonRequests requests;
  private boolean begun;
  private boolean finished;

  JsonCall(CallRegistry port, GatewayHttpExchange exchange, Route route, JsonRequests requests) {
    super(port, route.method().definition(), exchange.client(), exchange.memory(), exchange.loop());
    this.exchange = exchange;
    this.responseType = route.response();
    this.requests = requests;
  }

  /** Starts the call with the headers of its HTTP request. Must run on the event loop. */
  void begin() {
    Optional.ofNullable(exchange.headers().get(TIMEOUT)).ifPresent(this::failAfter);
    start(GrpcMetadataConverter.of(exchange.headers()));
    exchange.listen(this);
  }

  /** Notes that more of the body has arrived. Must run on the event loop. */
  void received() {
    deliver();
  }

  private void failAfter(String timeout) {
    try {
      expireAfter(
          timeout,
          () -> fail(Status.DEADLINE_EXCEEDED.withDescription("context deadline exceeded")));
    } catch (IllegalArgumentException _) {
      fail(Status.INVALID_ARGUMENT.withDescription("invalid grpc-timeout: " + timeout));
    }
  }

  @Override
  protected Optional<Message> nextRequest() {
    return requests.next();
  }

  @Override
  protected boolean hasReceivedAll() {
    return requests.hasEnded();
  }

  @Override
  protected synchronized void write(Payload response) {
    if (finished) {
      return;
    }
    if (isStream()) {
      if (!begun) {
        begun = true;
        exchange.beginLines(HttpResponseStatus.OK, GatewayHttpExchange.JSON, BY_GRPC);
      }
      exchange.sendLine(() -> JsonTranscoder.line(responseType, response.share()));

    } else if (response.size() > SHORT_BYTES || !sendAtOnce(response)) {
      send(JsonTranscoder.single(responseType, response.share()), OptionalLong.empty());
    }
  }

  private void send(ByteSource text, OptionalLong length) {
    begun = true;
    exchange.begin(HttpResponseStatus.OK, GatewayHttpExchange.JSON, length, BY_GRPC);

    exchange.add(text);
  }

  /** Returns false if the account has no room for the converted response. */
  private boolean sendAtOnce(Payload response) {
    try (ByteSource json = JsonTranscoder.single(responseType, response.share())) {
      var text = new ByteArrayOutputStream();
      ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
      for (boolean last = false; !last; piece.clear()) {
        last = json.read(piece);
        text.write(piece.array(), 0, piece.position());
      }
      Payload whole = memory().account().hold(text.toByteArray(), 0);
      send(ByteSource.of(whole), OptionalLong.of(whole.size()));
      return true;
    } catch (IOException | MemoryExhaustedException _) {
      return false;
    }
  }

  @Override
  protected synchronized void finish(Status status, Metadata trailers) {
    finished = true;
    if (begun) {
      if (isStream() && !status.isOk()) {
        exchange.sendLine(
            () -> ByteSource.of(Payload.ofTiny(JsonErrors.line(status).getBytes(UTF_8))));
      }
      exchange.end();
    } else if (status.isOk()) {
      exchange.answer(HttpResponseStatus.OK);
    } else {
      Gateway.refuse(
          exchange, status, isStream() ? JsonErrors.line(status) : JsonErrors.single(status));
    }
  }

  @Override
  public void onReady() {
    ready();
  }

  @Override
  public void onGone() {
    cancel();
  }

  @Override
  public boolean isReady() {
    return exchange.isReady();
  }
}
