package sys.storage.raft.etcdlink;

import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;

import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;

/** A gRPC server whose answers a test dictates. At first, it only answers reads with a header. */
final class ScriptedEtcd implements AutoCloseable {
  static final ResponseHeader HEADER =
      ResponseHeader.newBuilder().setClusterId(7).setMemberId(1).setRevision(5).build();

  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  private final Map<String, ServerMethodDefinition<?, ?>> methods = new ConcurrentHashMap<>();
  private final Server server;

  /** The token of the latest call. */
  volatile String token = "";

  ScriptedEtcd() throws IOException {
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .fallbackHandlerRegistry(
                new HandlerRegistry() {
                  @Override
                  public @Nullable ServerMethodDefinition<?, ?> lookupMethod(
                      String name, @Nullable String authority) {
                    return methods.get(name);
                  }
                })
            .build()
            .start();
    answerReads(HEADER);
  }

  String url() {
    return "http://127.0.0.1:" + server.getPort();
  }

  void answerReads(ResponseHeader header) {
    answer(KVGrpc.getRangeMethod(), _ -> RangeResponse.newBuilder().setHeader(header).build());
  }

  <Q, A> void answer(MethodDescriptor<Q, A> method, Function<Q, A> answer) {
    serve(
        method,
        (request, call) -> {
          try {
            call.sendMessage(answer.apply(request));
            call.close(Status.OK, new Metadata());
          } catch (StatusRuntimeException e) {
            call.close(e.getStatus(), new Metadata());
          }
        });
  }

  <Q, A> void serve(MethodDescriptor<Q, A> method, BiConsumer<Q, ServerCall<Q, A>> service) {
    ServerCallHandler<Q, A> handler =
        (call, headers) -> {
          token = Objects.requireNonNullElse(headers.get(TOKEN), "");
          call.sendHeaders(new Metadata());
          call.request(1);
          return new ServerCall.Listener<>() {
            @Override
            public void onMessage(Q request) {
              service.accept(request, call);
            }
          };
        };
    methods.put(method.getFullMethodName(), ServerMethodDefinition.create(method, handler));
  }

  /** Accepts watches, and returns the stream of the first. */
  CompletableFuture<ServerCall<WatchRequest, WatchResponse>> acceptWatches() {
    var first = new CompletableFuture<ServerCall<WatchRequest, WatchResponse>>();
    serve(
        WatchGrpc.getWatchMethod(),
        (_, call) -> {
          call.sendMessage(WatchResponse.newBuilder().setHeader(HEADER).setCreated(true).build());
          first.complete(call);
        });
    return first;
  }

  /** Goes on serving the open streams, as etcd does after SIGTERM. */
  void closePort() {
    server.shutdown();
  }

  @Override
  public void close() {
    server.shutdownNow();
    // Connections close in the background, and could still answer a test's next call.
    await().atMost(PATIENCE).until(server::isTerminated);
  }
}
