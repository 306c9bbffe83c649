package sys.storage.raft.server.etcd;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.engine.member.UncaughtErrors;
import sys.storage.raft.server.etcd.rpc.SlowClients;

/** Hands a new connection to HTTP/1.1 or to HTTP/2, once the client's first bytes have arrived. */
final class ProtocolSwitch extends ByteToMessageDecoder {

  /** The start of the HTTP/2 preface. No HTTP/1.1 method starts with these letters. */
  private static final String PREFACE = "PRI";

  /** How long a new connection may stay silent. */
  private static final long PATIENCE_SECONDS = 120;

  private final Runnable serveHttp1;
  private final Runnable serveHttp2;
  private Optional<Future<?>> deadline = Optional.empty();

  /** Each action adds the handlers of its protocol at the end of the pipeline. */
  ProtocolSwitch(Runnable serveHttp1, Runnable serveHttp2) {
    this.serveHttp1 = serveHttp1;
    this.serveHttp2 = serveHttp2;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    Runnable end = () -> SlowClients.disconnect(context.channel());
    deadline = Optional.of(context.executor().schedule(end, PATIENCE_SECONDS, TimeUnit.SECONDS));
  }

  @Override
  protected void handlerRemoved0(ChannelHandlerContext context) {
    deadline.ifPresent(timer -> timer.cancel(false));
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (in.readableBytes() < PREFACE.length()) {
      return;
    }
    String start = in.toString(in.readerIndex(), PREFACE.length(), StandardCharsets.ISO_8859_1);
    // An HTTP/1.1 request starts with a capital letter. Any other byte may be a TLS handshake from
    // another member. HTTP/2 rejects that at once, whereas HTTP/1.1 would wait for a whole line.
    boolean http1 = !start.equals(PREFACE) && start.charAt(0) >= 'A' && start.charAt(0) <= 'Z';
    (http1 ? serveHttp1 : serveHttp2).run();
    context.pipeline().remove(this); // Passes on the bytes received so far.
  }

  /** Closes the connection. The client has disconnected, or its TLS handshake has failed. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    UncaughtErrors.report(cause);
    var _ = context.close();
  }
}
