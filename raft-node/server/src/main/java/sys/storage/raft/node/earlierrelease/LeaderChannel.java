package sys.storage.raft.node.earlierrelease;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.ClientStreamTracer;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelOption;
import io.netty.channel.PreferHeapByteBufAllocator;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import sys.storage.raft.node.etcd.EtcdErrors;
import sys.storage.raft.node.etcd.GrpcCallLogger;
import sys.storage.raft.node.etcd.GrpcTls;
import sys.storage.raft.node.memory.MemoryPool;
import sys.storage.raft.node.tls.NodeTls;

/**
 * The connection over which a member forwards gRPC calls to the leader. Thread-safe and
 * non-blocking.
 */
final class LeaderChannel implements AutoCloseable {

  private static final int CONNECT_MILLIS = 1_000;

  /** The minimum pause between attempts to reconnect to an unreachable leader. */
  private static final long REST_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Exceeds the reply to the largest command. The caller has reserved memory for such a reply. */
  private static final int MAX_RESPONSE_BYTES = 32 << 20;

  /** The message with which gRPC refuses a response that exceeds the call's limit. */
  private static final String TOO_LARGE = "gRPC message exceeds maximum size";

  private final Optional<NodeTls> tls;
  private final Consumer<CompletableFuture<?>> timeout;
  private Optional<Open> open = Optional.empty();
  private long lookedNanos = System.nanoTime() - REST_NANOS;

  /**
   * An open connection and its settings. The connection is replaced when a setting changes.
   *
   * @param leader the leader's address, with the scheme {@code https} if the connection uses TLS
   * @param certificate the TLS context that the connection was opened with
   */
  private record Open(URI leader, Optional<SSLContext> certificate, ManagedChannel channel) {}

  /**
   * @param tls empty if the node does not use TLS
   * @param timeout fails a future that takes too long with a {@code TimeoutException}. A fixed
   *     deadline would also expire while the leader executes a long command
   */
  LeaderChannel(Optional<NodeTls> tls, Consumer<CompletableFuture<?>> timeout) {
    this.tls = tls;
    this.timeout = timeout;
  }

  /**
   * Forwards a call to the leader.
   *
   * @param headers the headers to send with the call
   * @return a future that fails with {@link EtcdErrors#noLeader} if the call was definitely not
   *     sent
   */
  <Q, A> CompletableFuture<A> call(
      MethodDescriptor<Q, A> method, Q request, URI leader, Metadata headers) {
    if (tls.isEmpty()) {
      return send(method, request, leader, headers);
    }
    if (tls.get().isRequired()) {
      return send(method, request, tls.get().toward(leader), headers);
    }
    // Finding out whether the leader speaks TLS may block, so use another thread.
    Executor inContext = Context.current().fixedContextExecutor(Thread::startVirtualThread);
    return CompletableFuture.supplyAsync(() -> tls.get().toward(leader), inContext)
        .thenComposeAsync(spoken -> send(method, request, spoken, headers), inContext)
        .whenComplete((_, failure) -> {
          if (failure != null) {
            tls.get().failed(leader);
          }
        });
  }

  /** The size of a read is unknown in advance, so no memory can be reserved for a large one. */
  private static int maxResponseBytes(MethodDescriptor<?, ?> method) {
    return method.isSafe() ? MemoryPool.SMALL_BYTES : MAX_RESPONSE_BYTES;
  }

  /** Returns whether a call failed because its response is too large to be forwarded. */
  static boolean isTooLarge(Throwable failure) {
    return String.valueOf(EtcdErrors.of(failure).getStatus().getDescription())
        .startsWith(TOO_LARGE);
  }

  private <Q, A> CompletableFuture<A> send(
      MethodDescriptor<Q, A> method, Q request, URI leader, Metadata headers) {
    var sent = new AtomicBoolean();
    CallOptions options =
        CallOptions.DEFAULT
            .withMaxInboundMessageSize(maxResponseBytes(method))
            .withStreamTracerFactory(
                new ClientStreamTracer.Factory() {
                  @Override
                  public ClientStreamTracer newClientStreamTracer(
                      ClientStreamTracer.StreamInfo info, Metadata headers) {
                    return new ClientStreamTracer() {
                      @Override
                      public void outboundMessage(int number) {
                        sent.set(true);
                      }
                    };
                  }
                });
    ManagedChannel channel = channel(leader);
    var answer = new CompletableFuture<A>();
    ClientCall<Q, A> call =
        ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers))
            .newCall(method, options);
    ClientCalls.asyncUnaryCall(
        call,
        request,
        new StreamObserver<A>() {
          @Override
          public void onNext(A value) {
            answer.complete(value);
          }

          @Override
          public void onError(Throwable failure) {
            boolean untouched = !sent.get() && failure instanceof StatusRuntimeException;
            if (untouched
                || Status.fromThrowable(failure).getCode() == Status.Code.DEADLINE_EXCEEDED) {
              lookAgain(channel);
            }
            answer.completeExceptionally(
                untouched ? EtcdErrors.noLeader() : EtcdErrors.atLeader(failure));
          }

          @Override
          public void onCompleted() {
            // Fail a call that ends without a response. If a response came, this line has no
            // effect.
            answer.completeExceptionally(EtcdErrors.timedOut());
          }
        });
    onTimeout(
        answer,
        () -> {
          lookAgain(channel);
          call.cancel("the leader did not answer in time", null);
        });
    return answer;
  }

  private void onTimeout(CompletableFuture<?> answer, Runnable action) {
    CompletableFuture<Boolean> ended = answer.handle((_, _) -> true);
    timeout.accept(ended);
    var _ =
        ended.exceptionally(_ -> {
          action.run();
          return false;
        });
  }

  /**
   * Makes the next call resolve the leader's host name again and reconnect. A replaced pod keeps
   * its name but gets a new address, and the channel would otherwise use the old address for a
   * minute.
   */
  private synchronized void lookAgain(ManagedChannel channel) {
    if (System.nanoTime() - lookedNanos > REST_NANOS) {
      lookedNanos = System.nanoTime();
      channel.enterIdle();
    }
  }

  private synchronized ManagedChannel channel(URI leader) {
    Optional<SSLContext> certificate =
        tls.filter(_ -> leader.getScheme().equals("https")).map(NodeTls::context);
    if (open.isEmpty()
        || !open.get().leader().equals(leader)
        || !open.get().certificate().equals(certificate)) {
      open.ifPresent(old -> old.channel().shutdown()); // Calls in progress still complete.
      var channel =
          NettyChannelBuilder.forAddress(leader.getHost(), leader.getPort())
              .directExecutor()
              .intercept(new GrpcCallLogger())
              .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
              // The account counts responses as heap. Direct memory is for keys and values.
              .withOption(
                  ChannelOption.ALLOCATOR,
                  new PreferHeapByteBufAllocator(UnpooledByteBufAllocator.DEFAULT));
      certificate.ifPresentOrElse(
          shown -> channel.sslContext(GrpcTls.of(shown)), channel::usePlaintext);
      open = Optional.of(new Open(leader, certificate, channel.build()));
    }
    return open.get().channel();
  }

  @Override
  public synchronized void close() {
    open.ifPresent(it -> it.channel().shutdownNow());
  }
}
