package sys.storage.raft.server.http.api;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.NodeView;
import sys.storage.raft.engine.resources.memory.MemoryPool;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.server.http.RequestAuth;
import sys.storage.raft.server.http.StartupGate;
import sys.storage.raft.server.http.jetty.FastPathHandler;
import sys.storage.raft.server.process.telemetry.NodeMetrics;

/**
 * The fast path: handles a {@link SimpleKvRequest} with a small value directly on Jetty's selector
 * thread. Nearly all requests qualify. The others take the regular path, {@link KvRoutes}, which
 * gives identical responses and also reports invalid requests. That path needs more than twice the
 * CPU time for a request.
 */
final class FastPathKvHandler extends FastPathHandler {

  private static final int MAX_BODY_BYTES = 8 << 10;

  /**
   * A request reserves this multiple of its body size, because the body is in memory as bytes, as
   * text and as a command.
   */
  private static final int COPIES = 3;

  private final NodeView node;
  private final ReadableState state;
  private final MemoryPool memory;
  private final StartupGate gate;
  private final ShutdownDrain drain;
  private final NodeMetrics metrics;
  private final Store store;
  private final RequestAuth users;

  FastPathKvHandler(
      NodeView node,
      ReadableState state,
      MemoryPool memory,
      StartupGate gate,
      ShutdownDrain drain,
      NodeMetrics metrics,
      Store store,
      RequestAuth users) {
    this.users = users;
    this.node = node;
    this.state = state;
    this.memory = memory;
    this.gate = gate;
    this.drain = drain;
    this.metrics = metrics;
    this.store = store;
  }

  Store store() {
    return store;
  }

  RequestAuth users() {
    return users;
  }

  ReadableState state() {
    return state;
  }

  NodeMetrics metrics() {
    return metrics;
  }

  /** Passes a request to the regular path after the fast path has already accepted it. */
  void giveUp(Request request, Response response, Callback callback) {
    goOn(request, response, callback);
  }

  /** Ends a request that hit an internal error. */
  void giveUp(Request request, Response response, Callback callback, Throwable fault) {
    crashed(request, response, callback, fault);
  }

  @Override
  protected boolean take(Request request, Response response, Callback callback) {
    Optional<MemberView> member = node.view();
    if (drain.hasBegun()
        || member.isEmpty()
        || gate.holdsBack()
        || node.distrust().isPresent()
        || member.get().featureLevel() < FeatureLevel.LOWEST) {
      return false;
    }

    Optional<SimpleKvRequest> simple = SimpleKvRequest.of(request);
    if (simple.isEmpty()) {
      return false;
    }
    Optional<Caller> caller = users.knownCaller(request);
    if (caller.isEmpty()) {
      return false;
    }
    CoreStatus status = member.get().status();
    if (status.role() != Role.LEADER && !canFollowerAnswer(status, simple.get())) {
      return false;
    }
    boolean put = simple.get().method() == SimpleKvRequest.Method.PUT;
    long length = put ? request.getLength() : 0;
    Reservation taken = memory.newReservation();
    if (length < 0 || length > MAX_BODY_BYTES || !taken.tryTake(length * COPIES)) {
      return false;
    }
    ByteBuffer body = ByteBuffer.allocate((int) length);
    boolean whole = !put || read(request, body);
    if (!whole && body.position() == 0) {
      taken.giveBack();
      return false;
    }
    body.flip();
    new FastPathExchange(
            this,
            put ? again(request, body.duplicate(), whole) : request,
            response,
            callback,
            simple.get(),
            caller.get(),
            taken)
        .begin(member.get(), whole ? Optional.of(body) : Optional.empty());
    return true;
  }

  private boolean canFollowerAnswer(CoreStatus status, SimpleKvRequest simple) {
    if (simple.method() == SimpleKvRequest.Method.GET && simple.local()) {
      return status.role() != Role.RETIRED;
    }
    return simple.mayForward()
        && store.route().isOpen()
        && (simple.method() != SimpleKvRequest.Method.GET || !store.isBehind());
  }

  /**
   * Reads the part of the body that has arrived.
   *
   * @return whether the body is complete
   */
  private static boolean read(Request request, ByteBuffer body) {
    while (true) {
      Content.Chunk chunk = request.read();
      if (chunk == null || Content.Chunk.isFailure(chunk)) {
        return false; // A failure is not lost: the regular path's read returns it again.
      }
      body.put(chunk.getByteBuffer());
      boolean last = chunk.isLast();
      chunk.release();
      if (last) {
        return !body.hasRemaining();
      }
    }
  }
}
