package sys.storage.raft.node.earlierrelease;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import io.grpc.Context;
import io.grpc.EquivalentAddressGroup;
import io.grpc.Metadata;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.Server;
import io.grpc.StatusOr;
import io.grpc.internal.DnsNameResolverProvider;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.PutResponse;
import sys.storage.raft.node.etcd.EtcdErrors;

/** How a member reaches its leader. */
class LeaderChannelTest {

  private static final String LEADER = "leader.test";

  /** Where the leader is at the moment. */
  private volatile String address = "127.0.0.1";

  /** Looks a name up once for each resolver: gRPC's own one remembers an address for 30 s. */
  private final class Names extends NameResolverProvider {

    private final NameResolverProvider others = new DnsNameResolverProvider();

    @Override
    protected boolean isAvailable() {
      return true;
    }

    @Override
    protected int priority() {
      return 9;
    }

    @Override
    public String getDefaultScheme() {
      return others.getDefaultScheme();
    }

    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
      String host = target.getPath().substring(1);
      return host.startsWith(LEADER)
          ? new Once(Integer.parseInt(host.substring(LEADER.length() + 1)))
          : others.newNameResolver(target, args);
    }
  }

  private final class Once extends NameResolver {

    private final int port;

    private Once(int port) {
      this.port = port;
    }

    @Override
    public String getServiceAuthority() {
      return LEADER;
    }

    @Override
    public void start(Listener2 listener) {
      var found = new EquivalentAddressGroup(new InetSocketAddress(address, port));
      listener.onResult(
          ResolutionResult.newBuilder()
              .setAddressesOrError(StatusOr.fromValue(List.of(found)))
              .build());
    }

    @Override
    public void shutdown() {}
  }

  private static Server serve(String address, int port) throws IOException {
    return serve(
        address,
        port,
        out -> {
          out.onNext(PutResponse.getDefaultInstance());
          out.onCompleted();
        });
  }

  private static Server serve(
      String address, int port, Consumer<StreamObserver<PutResponse>> respond) throws IOException {
    return NettyServerBuilder.forAddress(new InetSocketAddress(address, port))
        .addService(
            new KVGrpc.KVImplBase() {
              @Override
              public void put(PutRequest request, StreamObserver<PutResponse> out) {
                respond.accept(out);
              }
            })
        .build()
        .start();
  }

  private static CompletableFuture<PutResponse> put(LeaderChannel channel, int port) {
    return channel.call(
        KVGrpc.getPutMethod(),
        PutRequest.getDefaultInstance(),
        URI.create("http://" + LEADER + ":" + port),
        new Metadata());
  }

  @Test
  void aCallThatTimesOutIsCancelledAtTheLeaderAndIsNotRepeated() throws Exception {
    var received = new CompletableFuture<Context>();
    var timed = new ArrayList<CompletableFuture<?>>();
    Server silent = serve(address, 0, _ -> received.complete(Context.current()));
    try (var channel = new LeaderChannel(Optional.empty(), timed::add)) {
      URI leader = URI.create("http://" + address + ":" + silent.getPort());
      var answer =
          channel.call(
              KVGrpc.getPutMethod(), PutRequest.getDefaultInstance(), leader, new Metadata());
      await("the call").until(received::isDone);

      timed.getFirst().completeExceptionally(new TimeoutException());

      await("the cancellation").until(() -> answer.isDone() && received.get().isCancelled());
      assertThat(EtcdErrors.of(answer.exceptionNow()))
          .hasMessage("UNAVAILABLE: etcdserver: request timed out");
      assertThat(EtcdErrors.isNotExecuted(answer.exceptionNow())).isFalse();
    } finally {
      silent.shutdownNow();
    }
  }

  /** So it is when the leader's pod is replaced. */
  @Test
  void aLeaderThatHasAnotherAddressIsFoundSoon() throws Exception {
    var names = new Names();
    NameResolverRegistry.getDefaultRegistry().register(names);
    try (var channel = new LeaderChannel(Optional.empty(), _ -> {})) {
      Server before = serve(address, 0);
      int port = before.getPort();
      assertThat(put(channel, port).get()).isNotNull();
      before.shutdownNow().awaitTermination();

      address = "127.0.0.2";
      Server after = serve(address, port);
      try {
        await().until(() -> put(channel, port).handle((_, failure) -> failure == null).get());
      } finally {
        after.shutdownNow();
      }
    } finally {
      NameResolverRegistry.getDefaultRegistry().deregister(names);
    }
  }
}
