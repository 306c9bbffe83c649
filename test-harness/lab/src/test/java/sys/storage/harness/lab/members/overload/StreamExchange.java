package sys.storage.harness.lab.members.overload;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import sys.storage.raft.client.stream.StreamCodec;
import sys.storage.raft.client.stream.StreamReply;
import sys.storage.raft.client.stream.StreamRequest;

/**
 * One frame of requests on a WebSocket, and its replies. {@code StreamClient} cannot read slowly.
 */
final class StreamExchange implements WebSocket.Listener {

  private sealed interface Arrival {}

  private record Part(ByteBuffer bytes, boolean last) implements Arrival {}

  private record End(String reason) implements Arrival {}

  private final BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();

  private StreamExchange() {}

  /** Returns the status of the first request that failed, or {@link Reply#OK}. */
  static Reply run(
      HttpClient http,
      URI address,
      Map<String, String> headers,
      List<StreamRequest> requests,
      Pace pace)
      throws IOException, InterruptedException {
    var exchange = new StreamExchange();
    WebSocket.Builder builder = http.newWebSocketBuilder().subprotocols(StreamCodec.FORWARDING);
    headers.forEach(builder::header);
    CompletableFuture<WebSocket> opening = builder.buildAsync(address, exchange);
    try {
      WebSocket socket = opening.get();
      // The replies to the first requests may arrive before the last ones are sent. If sending
      // fails, the listener hears of it.
      var _ = socket.sendBinary(StreamCodec.encodeRequests(requests), true);
      return exchange.read(socket, requests.size(), pace);
    } catch (ExecutionException e) {
      throw new IOException(e);
    } finally {
      var _ = opening.thenAccept(WebSocket::abort);
    }
  }

  private Reply read(WebSocket socket, int expected, Pace pace) throws InterruptedException {
    var frame = new ByteArrayOutputStream();
    String status = Reply.OK;
    long bytes = 0;
    for (int missing = expected; missing > 0; socket.request(1)) {
      switch (arrivals.take()) {
        case End(String reason) -> {
          return new Reply(Reply.RESET, reason, bytes);
        }
        case Part(ByteBuffer part, boolean last) -> {
          frame.write(part.array(), part.arrayOffset(), part.limit());
          bytes += part.limit();
          if (last) {
            for (StreamReply reply :
                StreamCodec.decodeReplies(ByteBuffer.wrap(frame.toByteArray()))) {
              missing--;
              status = status.equals(Reply.OK) ? reply.status().name() : status;
            }
            frame.reset();
          }
          pace.afterReading(bytes);
        }
      }
    }
    return new Reply(status, "", bytes);
  }

  @Override
  public CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
    arrivals.add(new Part(ByteBuffer.allocate(data.remaining()).put(data).flip(), last));
    return CompletableFuture.completedFuture(true);
  }

  @Override
  public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
    arrivals.add(new End(code + " " + reason));
    return CompletableFuture.completedFuture(true);
  }

  @Override
  public void onError(WebSocket socket, Throwable error) {
    arrivals.add(new End(error.toString()));
  }
}
