package sys.storage.raft.node.etcd;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;

/** Makes the headers of a call available to the services. */
final class CallHeadersInterceptor implements ServerInterceptor {

  private static final Metadata.Key<String> FORWARDED_BY = key("raft-forwarded");
  private static final Metadata.Key<String> HAS_LEADER = key("hasleader");

  private static final Context.Key<Boolean> FORWARDED = Context.key("forwarded");
  private static final Context.Key<Boolean> NEEDS_LEADER = Context.key("needs-leader");

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  /** Returns the headers that mark a call as forwarded by the given member. */
  static Metadata forwardedBy(String member) {
    var headers = new Metadata();
    headers.put(FORWARDED_BY, member);
    return headers;
  }

  /** Returns whether another member forwarded the call. Such a call is not forwarded again. */
  static boolean isForwarded() {
    return FORWARDED.get() != null;
  }

  /** Returns whether the client wants its stream to end when this member has no known leader. */
  static boolean needsLeader() {
    return NEEDS_LEADER.get() != null;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    boolean forwarded = headers.containsKey(FORWARDED_BY);
    boolean needsLeader = headers.containsKey(HAS_LEADER);
    if (!forwarded && !needsLeader) {
      return next.startCall(call, headers);
    }
    Context context = Context.current();
    context = forwarded ? context.withValue(FORWARDED, true) : context;
    context = needsLeader ? context.withValue(NEEDS_LEADER, true) : context;
    return Contexts.interceptCall(context, call, headers, next);
  }
}
