package sys.storage.raft.server.etcd.rpc;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.DefaultHttp2GoAwayFrame;
import io.netty.handler.codec.http2.DefaultHttp2PingFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2PingFrame;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Sends an HTTP/2 client away in two steps (RFC 9113, section 6.8). The first GOAWAY frame refuses
 * no stream. The answer to a ping shows that all streams from before that frame have arrived, and
 * the second frame then names the last of them.
 *
 * <p>The client closes the connection. If the member closed it with input unread, the reset could
 * destroy the last responses. Runs on the connection's event loop.
 */
public final class GoAway extends ChannelInboundHandlerAdapter {

  private static final long PING = 0x676f2061776179L;
  private static final long PING_SECONDS = 2;

  private final Channel connection;
  private final Http2FrameCodec codec;
  private boolean begun;
  private boolean complete;

  GoAway(Channel connection, Http2FrameCodec codec) {
    this.connection = connection;
    this.codec = codec;
  }

  /** Returns the handler of a connection, or empty if the connection does not speak HTTP/2. */
  public static Optional<GoAway> of(Channel connection) {
    return Optional.ofNullable(connection.pipeline().get(GoAway.class));
  }

  /** Takes the first step, unless it has been taken. */
  public void begin() {
    if (!begun) {
      begun = true;
      var notice = new DefaultHttp2GoAwayFrame(Http2Error.NO_ERROR);
      var _ = connection.write(notice.setExtraStreamIds(Integer.MAX_VALUE));
      var unused2 = connection.writeAndFlush(new DefaultHttp2PingFrame(PING));
      var unused3 = connection.eventLoop().schedule(this::complete, PING_SECONDS, TimeUnit.SECONDS);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object frame) {
    if (begun && frame instanceof Http2PingFrame ping && ping.ack() && ping.content() == PING) {
      complete();
    }
    context.fireChannelRead(frame);
  }

  private void complete() {
    if (!complete && connection.isActive()) {
      complete = true;
      var _ = connection.writeAndFlush(new DefaultHttp2GoAwayFrame(Http2Error.NO_ERROR));
    }
  }

  /** Returns whether all streams have ended, and no further one can start. */
  public boolean isDrained() {
    return complete && codec.connection().numActiveStreams() == 0;
  }
}
