package sys.storage.raft.server.etcd.rpc;

import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.DefaultHttp2WindowUpdateFrame;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamChannelOption;
import io.netty.handler.codec.http2.UniformStreamByteDistributor;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.util.AsciiString;
import io.netty.util.AttributeKey;
import io.netty.util.ReferenceCountUtil;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import sys.storage.raft.engine.member.UncaughtErrors;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;

/** Serves HTTP/2 connections. A stream becomes a gRPC call, or goes to another protocol. */
public final class Http2Streams {

  /** The size limit for the headers of a request. */
  public static final int MAX_HEAD_BYTES = 28 << 10;

  /** The heap for the objects of a stream and its call, and for a tiny request and response. */
  private static final int STREAM_BYTES = 2 << 10;

  private static final int STREAM_WINDOW_BYTES = 256 << 10;

  /** Only streams have a real limit, so that a stream that waits does not block the others. */
  private static final int CONNECTION_WINDOW_BYTES = 1 << 30;

  private static final int FLUSHES_PER_WRITE = 256;
  private static final long GRACEFUL_CLOSE_MILLIS = 5_000;
  private static final AttributeKey<GrpcCall> CALL = AttributeKey.valueOf("grpc-call");

  private final CallRegistry port;
  private final Map<AsciiString, ApiMethod> methods;
  private final BiConsumer<ChannelPipeline, Attributes> otherProtocol;

  /**
   * @param otherProtocol adds the handlers for a stream whose client does not speak gRPC
   */
  public Http2Streams(
      CallRegistry port,
      List<ApiMethod> methods,
      BiConsumer<ChannelPipeline, Attributes> otherProtocol) {
    this.port = port;
    this.methods =
        methods.stream().collect(Collectors.toUnmodifiableMap(Http2Streams::path, it -> it));
    this.otherProtocol = otherProtocol;
  }

  private static AsciiString path(ApiMethod method) {
    return AsciiString.of("/" + method.definition().getMethodDescriptor().getFullMethodName());
  }

  /** Adds the handlers for HTTP/2 at the end of a connection's pipeline. */
  public void serve(Channel connection, Attributes client) {
    var settings =
        new Http2Settings()
            .maxConcurrentStreams(Integer.MAX_VALUE) // The account limits the streams instead.
            .initialWindowSize(STREAM_WINDOW_BYTES)
            .maxHeaderListSize(MAX_HEAD_BYTES);
    var codec =
        new CodecBuilder()
            .initialSettings(settings)
            .gracefulShutdownTimeoutMillis(GRACEFUL_CLOSE_MILLIS)
            // Cancelling thousands of watches at once is normal for an etcd client.
            .decoderEnforceMaxRstFramesPerWindow(0, 0)
            .encoderEnforceMaxRstFramesPerWindow(0, 0)
            .build();
    codec.setCumulator(Http2Streams::appendInput);
    connection
        .pipeline()
        .addLast(
            codec,
            new FlushConsolidationHandler(FLUSHES_PER_WRITE, true),
            new Http2MultiplexHandler(new Streams(client)),
            new GoAway(connection, codec),
            new ConnectionErrors());
    var _ = connection.writeAndFlush(new DefaultHttp2WindowUpdateFrame(CONNECTION_WINDOW_BYTES));
  }

  /** Drops decoded bytes first. They would make the buffer outgrow the allocator's chunks. */
  private static ByteBuf appendInput(ByteBufAllocator allocator, ByteBuf input, ByteBuf received) {
    // A frame that is still in use shares the buffer, and its bytes must not move.
    if (input.refCnt() == 1) {
      input.discardReadBytes();
    }
    return ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(allocator, input, received);
  }

  /**
   * Gives all streams an equal share. Netty's default keeps a tree of priorities, which gRPC does
   * not use.
   */
  private static final class CodecBuilder extends Http2FrameCodecBuilder {
    private CodecBuilder() {
      var connection = new DefaultHttp2Connection(true);
      connection
          .remote()
          .flowController(
              new DefaultHttp2RemoteFlowController(
                  connection, new UniformStreamByteDistributor(connection)));
      connection(connection);
    }
  }

  /** Drops what concerns no stream. The codec has already answered pings and protocol errors. */
  private static final class ConnectionErrors extends ChannelInboundHandlerAdapter {

    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
      ReferenceCountUtil.release(frame);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      UncaughtErrors.report(cause);
      if (Http2CodecUtil.getEmbeddedHttp2Exception(cause) == null) {
        SlowClients.disconnect(context.channel());
      }
    }
  }

  /** Handles all streams of one connection. */
  @ChannelHandler.Sharable
  private final class Streams extends ChannelInboundHandlerAdapter {

    private final Attributes client;

    private Streams(Attributes client) {
      this.client = client;
    }

    @Override
    public void channelRead(ChannelHandlerContext stream, Object frame) {
      GrpcCall call = stream.channel().attr(CALL).get();
      if (call == null && frame instanceof Http2HeadersFrame head) {
        open(stream, head);
        return;
      }
      try {
        if (call != null && frame instanceof Http2DataFrame data) {
          call.receive(data);
        } else if (call != null && frame instanceof Http2HeadersFrame last && last.isEndStream()) {
          call.clientEnded();
        }
      } finally {
        ReferenceCountUtil.release(frame);
      }
    }

    private void open(ChannelHandlerContext stream, Http2HeadersFrame head) {
      // A stream does not inherit the allocator of its connection.
      stream.channel().config().setAllocator(stream.channel().parent().alloc());
      Reservation charge = port.account().newReservation(ClientConnection.of(client).holder());
      var _ = stream.channel().closeFuture().addListener(_ -> charge.close());
      boolean charged = charge.tryCharge(STREAM_BYTES + GrpcHeaders.bytesOf(head.headers()), 1);
      if (GrpcHeaders.isGrpc(head.headers())) {
        startCall(stream, head, charge, charged);
      } else if (!charged) {
        var unused2 = stream.writeAndFlush(new DefaultHttp2ResetFrame(Http2Error.REFUSED_STREAM));
      } else {
        ChannelPipeline pipeline = stream.pipeline();
        otherProtocol.accept(pipeline, client);
        pipeline.remove(this).fireChannelRead(head);
      }
    }

    private void startCall(
        ChannelHandlerContext stream, Http2HeadersFrame head, Reservation charge, boolean charged) {
      Http2Headers headers = head.headers();
      if (!HttpMethod.POST.asciiName().contentEquals(headers.method())) {
        refuse(
            stream,
            head,
            HttpResponseStatus.METHOD_NOT_ALLOWED,
            Status.INTERNAL.withDescription("a gRPC call needs the HTTP method POST"));
        return;
      }
      Optional<Status> refusal = ClientConnection.of(client).refusal();
      if (refusal.isPresent()) {
        refuse(stream, head, HttpResponseStatus.OK, refusal.get());
        return;
      }
      CharSequence path = Optional.ofNullable(headers.path()).orElse("");
      ApiMethod method = methods.get(AsciiString.of(path));
      if (method == null) {
        refuse(
            stream,
            head,
            HttpResponseStatus.OK,
            Status.UNIMPLEMENTED.withDescription("unknown method " + path));
        return;
      }

      stream.channel().config().setOption(Http2StreamChannelOption.AUTO_STREAM_FLOW_CONTROL, false);
      var call = new GrpcCall(port, method, client, stream, GrpcHeaders.encoding(headers));
      stream.channel().attr(CALL).set(call);
      if (!charged) {
        call.refuse(charge.refusal());
        return;
      }
      call.memory().runsOn(charge);
      GrpcHeaders.timeout(headers).ifPresent(call::cancelAfter);
      call.start(GrpcHeaders.metadata(headers));
      if (head.isEndStream()) {
        call.clientEnded();
      }
    }

    private static void refuse(
        ChannelHandlerContext stream,
        Http2HeadersFrame head,
        HttpResponseStatus http,
        Status status) {
      Http2Headers trailers =
          GrpcHeaders.trailers(status, new Metadata(), true).status(http.codeAsText());
      var _ =
          stream
              .writeAndFlush(new DefaultHttp2HeadersFrame(trailers, true))
              .addListener(_ -> GrpcCall.endStream(stream, head.isEndStream()));
    }

    @Override
    public void channelInactive(ChannelHandlerContext stream) {
      Optional.ofNullable(stream.channel().attr(CALL).get()).ifPresent(GrpcCall::closed);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext stream, Throwable cause) {
      UncaughtErrors.report(cause);
      var _ = stream.close();
    }
  }
}
