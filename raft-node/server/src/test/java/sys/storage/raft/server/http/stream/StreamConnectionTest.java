package sys.storage.raft.server.http.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static sys.storage.harness.patience.Eventually.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.eclipse.jetty.util.thread.Invocable;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.stream.StreamCodec;
import sys.storage.raft.client.stream.StreamReply;
import sys.storage.raft.client.stream.StreamRequest;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.NodeView;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.member.Scheduler;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryPool;
import sys.storage.raft.engine.resources.memory.Share;
import sys.storage.raft.engine.resources.memory.TestAccounts;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.CommandCodec;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.storage.directory.DataDirectory;
import sys.storage.raft.engine.store.LeaderAccess;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.engine.store.lease.StoredLeases;
import sys.storage.raft.engine.store.query.QueryExecutor;
import sys.storage.raft.server.clients.clientlog.ClientLog;
import sys.storage.raft.server.clients.threads.SharedThread;
import sys.storage.raft.server.peers.transport.PeerAddresses;
import sys.storage.raft.server.process.telemetry.StreamMetrics;

/** A blank node answers each request at once; here the client takes the answers when it likes. */
class StreamConnectionTest {

  private static final int LARGE = 400_000;

  /** Requests have 750 KiB with this heap, so only one large value fits at a time. */
  private final MemoryAccount account = TestAccounts.withHeap(8_000 << 10);

  private final BlockingQueue<Sent> sent = new LinkedBlockingQueue<>();
  private final AtomicBoolean disconnected = new AtomicBoolean();
  private final AtomicBoolean closed = new AtomicBoolean();
  private final AtomicBoolean mayDemand = new AtomicBoolean(true);
  private final Session session = proxy(Session.class, this::called);
  private final KeyValueState state = new KeyValueState(HistoryLimits.DEFAULTS);

  /** A frame on its way, and who waits until the client has taken it. */
  private record Sent(List<Long> ids, Callback taken) {}

  @AfterEach
  void close() {
    state.close();
  }

  @Test
  void workThatMustWaitForMemoryIsLeftToTheCaller(@TempDir Path directory) throws Exception {
    try (RaftNode node = blankNode(directory)) {
      StreamConnection connection = connection(node);

      assertThat(connection.acceptAtOnce(List.of(put(1, LARGE), put(2, LARGE), put(3, LARGE))))
          .extracting(StreamRequest::id)
          .containsExactly(2L, 3L);

      nextFrame().taken().succeed();
      await()
          .untilAsserted(() ->
              assertThat(connection.acceptAtOnce(List.of(put(2, LARGE), put(3, LARGE))))
                  .extracting(StreamRequest::id)
                  .containsExactly(3L));

      nextFrame().taken().fail(new IOException("the client is gone"));
      await().until(disconnected::get);
      await().until(() -> connection.acceptAtOnce(List.of(put(3, LARGE))).isEmpty());
    }
  }

  /** Otherwise a stopping member would tell the client to send an executed write again. */
  @Test
  void aDiscardedReplyDoesNotCountAsWritten(@TempDir Path directory) throws Exception {
    try (RaftNode node = blankNode(directory)) {
      var replies = new StreamReplyWriter(node, session, account, new SharedThread());
      replies.add(new StreamReply(1, StreamReply.Status.OK, 0, 0, new byte[0]), () -> {});

      nextFrame().taken().fail(new IOException("the client reads too slowly"));

      await().until(disconnected::get);
      assertThat(replies.isIdle()).isFalse();
    }
  }

  @Test
  void repliesDuringAWriteGoIntoTheNextFrame(@TempDir Path directory) throws Exception {
    try (RaftNode node = blankNode(directory)) {
      StreamConnection connection = connection(node);

      assertThat(connection.acceptAtOnce(List.of(put(1, 1)))).isEmpty();
      Sent first = nextFrame();
      assertThat(connection.acceptAtOnce(List.of(put(2, 1), put(3, 1)))).isEmpty();
      assertThat(sent).isEmpty();

      first.taken().succeed();
      assertThat(nextFrame().ids()).containsExactly(2L, 3L);
    }
  }

  @Test
  void aReadThatWaitsForMemoryDelaysNoOtherRead(@TempDir Path directory) throws Exception {
    byte[] key = {'k'};
    var put = new Operation.Put(Key.of(key), Value.of(new byte[MemoryPool.SMALL_BYTES + 1]));
    byte[] command = CommandCodec.encode(new Command(Optional.empty(), List.of(), List.of(put)));
    var _ = state.apply(List.of(Entry.create(1, 1, 1, Entry.Kind.COMMAND, command)));
    MemberView member = proxy(MemberView.class, (_, _) -> false);
    MemoryPool requests = account.pool(Share.REQUESTS);
    try (RaftNode node = blankNode(directory);
        var others = requests.newReservation()) {
      others.setTo(requests.limitBytes() * 3 / 4);

      connection(
              node,
              proxy(
                  NodeView.class,
                  (method, _) ->
                      method.equals("distrust") ? Optional.empty() : Optional.of(member)))
          .accept(
              List.of(
                  new StreamRequest.Get(1, Consistency.LOCAL, key),
                  new StreamRequest.Get(2, Consistency.LOCAL, new byte[] {'x'})));

      Sent first = nextFrame();
      assertThat(first.ids()).containsExactly(2L);
      first.taken().succeed();
      others.giveBack();
      assertThat(nextFrame().ids()).containsExactly(1L);
    }
  }

  /** What a thread does not catch ends the node. */
  @Test
  void aConnectionThatEndsWithinALargeFrameEndsNothingElse(@TempDir Path directory)
      throws Exception {
    try (RaftNode node = blankNode(directory)) {
      var socket =
          new StreamWebSocketListener(
              _ -> connection(node),
              _ -> {},
              Holder.NOBODY,
              account,
              new StreamMetrics(new SimpleMeterRegistry()));
      socket.onWebSocketOpen(session);
      mayDemand.set(false);

      var taken = new Callback.Completable();
      ByteBuffer part = ByteBuffer.allocate(MemoryPool.SMALL_BYTES + 1);
      Invocable.invokeNonBlocking(() -> socket.onWebSocketPartialBinary(part, false, taken));

      taken.get();
      await().until(closed::get);
    }
  }

  private Sent nextFrame() throws InterruptedException {
    return sent.take();
  }

  private static RaftNode blankNode(Path directory) throws IOException {
    return new RaftNode(
        DataDirectory.open(directory, "m"), MemberOptions.of(300, Duration.ofHours(1), 1_000));
  }

  private StreamConnection connection(RaftNode node) {
    return connection(node, node);
  }

  private StreamConnection connection(RaftNode node, NodeView view) {
    StreamAuthenticator user;
    try {
      user = new StreamAuthenticator(state, () -> Caller.ANONYMOUS, "127.0.0.1");
    } catch (EtcdFailure impossible) {
      throw new AssertionError(impossible);
    }
    return new StreamConnection(
        view,
        state,
        new StreamRouter.Redirecting(
            new Store(
                node,
                proxy(LeaderAccess.class, (_, _) -> fail("a blank node knows no leader")),
                new StoredLeases(state),
                new QueryExecutor(state, account),
                Scheduler.SYSTEM,
                account)),
        proxy(PeerAddresses.class, (_, _) -> fail("a blank node knows no others")),
        account,
        user,
        new StreamMetrics(new SimpleMeterRegistry()),
        new ClientLog(),
        session);
  }

  private @Nullable Object called(String method, List<Object> arguments) {
    switch (method) {
      case "getRemoteSocketAddress" -> {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
      }
      case "sendBinary" ->
          sent.add(
              new Sent(
                  StreamCodec.decodeReplies((ByteBuffer) arguments.getFirst()).stream()
                      .map(StreamReply::id)
                      .toList(),
                  (Callback) arguments.getLast()));
      case "disconnect" -> disconnected.set(true);
      case "close" -> closed.set(true);
      case "demand" -> {
        if (!mayDemand.get()) {
          throw new IllegalStateException("the connection has ended");
        }
      }
      default -> fail("a stream calls %s", method);
    }
    return null;
  }

  private static <T> T proxy(
      Class<T> type, BiFunction<String, List<Object>, @Nullable Object> calls) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) ->
                calls.apply(method.getName(), arguments == null ? List.of() : List.of(arguments))));
  }

  private static StreamRequest put(long id, int valueBytes) {
    return new StreamRequest.Put(id, new UUID(0, 0), 0, new byte[] {'k'}, new byte[valueBytes]);
  }
}
