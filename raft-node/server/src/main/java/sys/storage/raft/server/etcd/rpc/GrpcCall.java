package sys.storage.raft.server.etcd.rpc;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.DefaultHttp2WindowUpdateFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Error;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.engine.resources.memory.Payload;

/**
 * A call over gRPC, on one HTTP/2 stream. A request is spooled while it arrives, and is parsed only
 * when the account has memory for it.
 */
final class GrpcCall extends ApiCall {

  /** The stream's window is reopened in steps of this size. Each step counts as progress. */
  private static final int WINDOW_STEP_BYTES = 16 << 10;

  private final ChannelHandlerContext stream;
  private final CallRegistry port;
  private final Message requestType;
  private final ResponseSender sender;
  private final GrpcMessageReader reader;
  private boolean begun;
  private volatile boolean batching;

  // Only the event loop uses the following fields.
  private Optional<Admission> admission = Optional.empty();

  private int closedWindowBytes;
  private boolean clientEnded;
  private boolean finished;

  /** A complete request that waits for memory. */
  private record Admission(Payload request, CompletableFuture<Void> granted) {}

  GrpcCall(
      CallRegistry port,
      ApiMethod method,
      Attributes client,
      ChannelHandlerContext stream,
      Optional<String> encoding) {
    super(port, method.definition(), client, CallMemory.of(port, client), stream.executor());
    this.stream = stream;
    this.port = port;
    this.requestType = method.request();
    this.sender = new ResponseSender(stream, port, DefaultHttp2DataFrame::new, this::ready);
    this.reader = new GrpcMessageReader(port.account(), encoding);
  }

  /** Cancels the call when its client no longer waits. */
  void cancelAfter(CharSequence timeout) {
    try {
      expireAfter(timeout, () -> reset(stream, Http2Error.CANCEL));
    } catch (IllegalArgumentException _) {
      fail(Status.INTERNAL.withDescription("malformed grpc-timeout"));
    }
  }

  private static void reset(ChannelHandlerContext stream, Http2Error reason) {
    var _ = stream.writeAndFlush(new DefaultHttp2ResetFrame(reason));
  }

  void receive(Http2DataFrame data) {
    clientEnded = data.isEndStream();
    closedWindowBytes += data.initialFlowControlledBytes();
    if (finished) {
      return;
    }
    try {
      reader.add(data.content());
      deliver();
    } catch (IOException noRoom) {
      fail(TooManyRequests.because(port.account().refusal(noRoom)));
    }
  }

  /** Notes that the client has sent all its requests. */
  void clientEnded() {
    clientEnded = true;
    deliver();
  }

  /** Frees everything, because the stream is closed. */
  void closed() {
    cancel();

    stopReading();
    sender.close();
  }

  private void stopReading() {
    finished = true;
    reader.close();
    port.slowClients().moved(reader);
  }

  @Override
  protected Optional<Message> nextRequest() {
    try {
      if (admission.isEmpty()) {
        Optional<Payload> received = reader.next();
        if (received.isEmpty()) {
          awaitMore();
          return Optional.empty();
        }
        port.slowClients().moved(reader);
        if (received.get().size() <= Payload.TINY_BYTES) {
          return Optional.of(parse(received.get()));
        }
        admission = Optional.of(admit(memory().own(received.get())));
      }
      return admission.get().granted().isDone() ? Optional.of(admitted()) : Optional.empty();
    } catch (InvalidProtocolBufferException e) {
      throw Status.INTERNAL
          .withDescription("grpc: error unmarshalling request: " + e.getMessage())
          .asRuntimeException();
    } catch (IOException noRoom) {
      throw port.account().refusal(noRoom);
    }
  }

  /** Lets the client send more. The window stays closed while a whole request is waiting here. */
  private void awaitMore() {
    if (clientEnded && !reader.isEmpty()) {
      throw Status.INTERNAL.withDescription("grpc: a message is incomplete").asRuntimeException();
    }
    if (!clientEnded && closedWindowBytes >= WINDOW_STEP_BYTES) {
      var _ = stream.writeAndFlush(new DefaultHttp2WindowUpdateFrame(closedWindowBytes));
      closedWindowBytes = 0;
      port.slowClients().moved(reader);
    }
    if (!reader.isEmpty()) {
      port.slowClients().waitsFor(reader, stream.channel());
    }
  }

  private Admission admit(Payload request) throws IOException {
    CompletableFuture<Void> granted =
        memory().reserveRequest(RequestWeight.of(requestType.getDescriptorForType(), request));
    if (!granted.isDone()) {
      var _ = granted.whenComplete((_, _) -> CallRegistry.onLoop(stream.executor(), this::deliver));
    }
    return new Admission(request, granted);
  }

  private Message admitted() throws IOException {
    Admission waited = admission.orElseThrow();
    admission = Optional.empty();
    if (waited.granted().state() == Future.State.FAILED
        && waited.granted().exceptionNow() instanceof MemoryExhaustedException refusal) {
      throw refusal;
    }
    Message request = parse(waited.request());
    if (!getMethodDescriptor().getType().clientSendsOneMessage()) {
      // The services keep only a few bytes of each request in a stream.
      var _ = memory().releaseRequest();
    }
    return request;
  }

  private Message parse(Payload request) throws IOException {
    try (request) {
      try {
        return requestType.getParserForType().parseFrom(request.toByteBuffer());
      } catch (InvalidProtocolBufferException malformed) {
        // A tiny request has not been weighed, and may exceed the limit of nesting.
        var _ = RequestWeight.of(requestType.getDescriptorForType(), request);
        throw malformed;
      }
    }
  }

  @Override
  protected boolean hasReceivedAll() {
    return clientEnded && admission.isEmpty() && reader.isEmpty();
  }

  @Override
  protected void write(Payload response) {
    byte[] prefix =
        ByteBuffer.allocate(GrpcMessageReader.PREFIX_BYTES)
            .putInt(1, Math.toIntExact(response.size()))
            .array();
    synchronized (sender) {
      if (!begun) {
        begun = true;
        sender.addHead(new DefaultHttp2HeadersFrame(GrpcHeaders.RESPONSE));
      }
      sender.add(ByteSource.of(response.withPrefix(prefix)));
    }
    // A single response is sent together with its trailers.
    if (isStream() && !batching) {
      sender.flush();
    }
  }

  @Override
  public void batchResponses() {
    batching = true;
  }

  @Override
  public void flush() {
    sender.flush();
  }

  @Override
  protected void finish(Status status, Metadata trailers) {
    stopReading();
    if (!stream.channel().isActive()) {
      return;
    }
    synchronized (sender) {
      sender.addLast(
          new DefaultHttp2HeadersFrame(GrpcHeaders.trailers(status, trailers, !begun), true),
          () -> endStream(stream, clientEnded));
    }
    sender.flush();
  }

  /** Asks a client that has its whole response to stop sending (RFC 9113, section 8.1). */
  static void endStream(ChannelHandlerContext stream, boolean clientEnded) {
    if (!clientEnded && stream.channel().isActive()) {
      reset(stream, Http2Error.NO_ERROR);
    }
  }

  @Override
  public boolean isReady() {
    return sender.isReady();
  }
}
