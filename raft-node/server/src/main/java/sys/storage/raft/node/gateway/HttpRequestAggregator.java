package sys.storage.raft.node.gateway;

import io.grpc.Attributes;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import sys.storage.raft.node.http.RequestMemoryBudget;

/**
 * Assembles the requests of an HTTP/1.1 connection, or the single request of an HTTP/2 stream.
 * Passes the requests to the gateway one at a time. Closes the channel if a request body arrives
 * too slowly. Runs on the connection's event loop.
 */
final class HttpRequestAggregator extends ChannelInboundHandlerAdapter {

  /** The idle timeout. It is long, because clients keep connections open for their next request. */
  private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(5);

  private static final long GRACE_SECONDS = 30;
  private static final long LOOK_SECONDS = 5;
  private static final int MIN_BYTES_PER_SECOND = 1 << 10;

  private final Gateway gateway;
  private final Supplier<Attributes> client;
  private final RequestMemoryBudget.Reservation memory;

  /** Pipelined input that arrived while an earlier request was being answered. */
  private final Queue<Object> later = new ArrayDeque<>();

  private Optional<Coming> coming = Optional.empty();
  private Optional<GatewayHttpExchange> answered = Optional.empty();
  private Optional<ScheduledFuture<?>> looks = Optional.empty();
  private long idleSinceNanos = System.nanoTime();
  private boolean closes;

  /** A request whose body is still arriving. */
  private static final class Coming {
    private final HttpRequest head;
    private final ByteBuf body;
    private final long sinceNanos = System.nanoTime();
    private long bytes;

    /** Why the body is being discarded. The client gets this error after sending the whole body. */
    private Optional<Status> refusal = Optional.empty();

    private Coming(HttpRequest head, ByteBuf body) {
      this.head = head;
      this.body = body;
    }

    private boolean isTooSlow() {
      double seconds = (System.nanoTime() - sinceNanos) / 1e9;
      return seconds > GRACE_SECONDS && bytes / seconds < MIN_BYTES_PER_SECOND;
    }
  }

  /**
   * Creates the handler for one connection or stream.
   *
   * @param client supplies the client's current attributes
   */
  HttpRequestAggregator(Gateway gateway, Supplier<Attributes> client, RequestMemoryBudget memory) {
    this.gateway = gateway;
    this.client = client;
    this.memory = memory.newReservation();
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    looks =
        Optional.of(
            context
                .executor()
                .scheduleWithFixedDelay(
                    () -> look(context), LOOK_SECONDS, LOOK_SECONDS, TimeUnit.SECONDS));
  }

  private void look(ChannelHandlerContext context) {
    long idle = System.nanoTime() - idleSinceNanos;
    boolean waits = coming.isEmpty() && answered.isEmpty();
    if (waits ? idle > IDLE_NANOS : coming.filter(Coming::isTooSlow).isPresent()) {
      var unused = context.close();
    }
  }

  /** Closes the connection as soon as the current request is answered. */
  void close(ChannelHandlerContext context) {
    closes = true;
    if (answered.isEmpty()) {
      var unused = context.close();
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (answered.isPresent()) {
      later.add(message);
      // The client is pipelining requests, so stop reading until the current one is answered.
      // Reading is not stopped earlier, because the handler notices a disconnect only by reading.
      context.channel().config().setAutoRead(false);
    } else {
      take(context, message);
    }
  }

  private void take(ChannelHandlerContext context, Object message) {
    try {
      // Netty reports a malformed chunk as the end of the body, with a failed result.
      if (message instanceof HttpObject part && part.decoderResult().isFailure()) {
        var unused = context.close();
        return;
      }
      if (message instanceof HttpRequest head) {
        coming = Optional.of(new Coming(head, context.alloc().buffer(0)));
      }
      if (message instanceof HttpContent part && coming.isPresent()) {
        add(coming.get(), part.content());
        if (part instanceof LastHttpContent) {
          answer(context, coming.get());
        }
      }
    } finally {
      ReferenceCountUtil.release(message);
    }
  }

  private void add(Coming request, ByteBuf part) {
    int more = part.readableBytes();
    request.bytes += more;
    if (request.refusal.isEmpty() && request.bytes > Gateway.MAX_BODY_BYTES) {
      request.refusal = Optional.of(Gateway.tooLarge(request.bytes, Gateway.MAX_BODY_BYTES));
    } else if (request.refusal.isEmpty() && !memory.tryTakeAny(more)) {
      request.refusal = Optional.of(Gateway.OVERLOADED);
    }
    if (request.refusal.isEmpty()) {
      request.body.writeBytes(part);
    } else {
      request.body.clear().capacity(0);
    }
  }

  private void answer(ChannelHandlerContext context, Coming request) {
    coming = Optional.empty();
    byte[] body = ByteBufUtil.getBytes(request.body);
    request.body.release();
    var exchange =
        new GatewayHttpExchange(context, request.head, body, client.get(), () -> answered(context));
    answered = Optional.of(exchange);
    request.refusal.ifPresentOrElse(
        refusal -> Gateway.refuse(exchange, refusal), () -> gateway.answer(exchange));
  }

  private void answered(ChannelHandlerContext context) {
    answered = Optional.empty();
    idleSinceNanos = System.nanoTime();
    memory.giveBack();
    if (closes) {
      var unused = context.close();
      return;
    }
    while (answered.isEmpty() && !later.isEmpty()) {
      take(context, later.remove());
    }
    context.channel().config().setAutoRead(later.isEmpty());
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    answered.ifPresent(GatewayHttpExchange::ready);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    looks.ifPresent(task -> task.cancel(false));
    later.forEach(ReferenceCountUtil::release);
    later.clear();
    coming.ifPresent(request -> request.body.release());
    coming = Optional.empty();
    answered.ifPresent(GatewayHttpExchange::gone);
    memory.giveBack();
    context.fireChannelInactive();
  }

  /** Closes the connection. The client has disconnected, or does not speak HTTP. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    var unused = context.close();
  }
}
