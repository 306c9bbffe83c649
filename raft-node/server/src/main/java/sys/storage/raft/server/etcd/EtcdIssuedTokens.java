package sys.storage.raft.server.etcd;

import com.google.common.cache.CacheBuilder;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import sys.storage.raft.engine.state.read.ReadableRights;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.WatchGrpc;

/**
 * Keeps the watches of clients alive that arrive with a token of the etcd that this cluster has
 * replaced. Other calls need no help, because a client logs in again after "invalid auth token".
 *
 * <p>Go's client logs in before it opens a stream, so it may log in at etcd and open the stream
 * here. It gives a watch up for good if the watch is cancelled, or if the login is refused for lack
 * of resources. After {@code UNAVAILABLE}, it starts again with a login.
 */
final class EtcdIssuedTokens implements ServerInterceptor {
  /** Matches etcd's simple tokens, and JWTs. This store's own tokens contain no dot. */
  private static final Pattern OF_ETCD = Pattern.compile("[A-Za-z]{16}\\.\\d+|eyJ[^.]*\\..+");

  /**
   * A client that comes with the same token for longer than this does not log in for a new stream.
   * Its watch is then cancelled as in etcd, which is the only sign that such a client understands.
   */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final int MAX_TOKENS = 4_096;

  /**
   * The answer that makes a client log in again. Go's client would hide the code of an error that
   * has one of etcd's own texts.
   */
  private static final Status LOG_IN_AGAIN =
      Status.UNAVAILABLE.withDescription("etcdserver: etcd has issued this token: log in again");

  private final ReadableRights state;

  /**
   * The time at which each token was first seen. The key is the token's hash code, because a client
   * chooses the length of its token.
   */
  private final Map<Integer, Long> firstSeenNanos =
      CacheBuilder.newBuilder().maximumSize(MAX_TOKENS).<Integer, Long>build().asMap();

  EtcdIssuedTokens(ReadableRights state) {
    this.state = state;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    String method = call.getMethodDescriptor().getFullMethodName();
    if (method.equals(WatchGrpc.getWatchMethod().getFullMethodName())
        && token(headers).filter(this::isNew).isPresent()) {
      throw LOG_IN_AGAIN.asRuntimeException();
    }
    boolean firstLogin =
        method.equals(AuthGrpc.getAuthenticateMethod().getFullMethodName())
            && token(headers).isPresent();
    return next.startCall(firstLogin ? retriedIfOverloaded(call) : call, headers);
  }

  private Optional<String> token(Metadata headers) {
    return Optional.ofNullable(headers.get(CallerAuthenticator.TOKEN))
        .filter(it -> state.rights().accounts().enabled() && OF_ETCD.matcher(it).matches());
  }

  private boolean isNew(String token) {
    long now = System.nanoTime();
    return now - firstSeenNanos.computeIfAbsent(token.hashCode(), _ -> now) < PATIENCE_NANOS;
  }

  /**
   * Makes a client repeat a login that was refused for overload. All clients log in at once after a
   * switch, and may overflow the queue for bcrypt.
   */
  private static <Q, A> ServerCall<Q, A> retriedIfOverloaded(ServerCall<Q, A> login) {
    return new SimpleForwardingServerCall<>(login) {
      @Override
      public void close(Status status, Metadata trailers) {
        boolean overloaded = status.getCode() == Status.Code.RESOURCE_EXHAUSTED;
        super.close(overloaded ? LOG_IN_AGAIN : status, trailers);
      }
    };
  }
}
