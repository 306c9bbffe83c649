package sys.storage.raft.node.etcd;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;

/** Tells the services whether another member has forwarded a call. */
final class CallHeadersInterceptor implements ServerInterceptor {

  private static final Metadata.Key<String> FORWARDED_BY =
      Metadata.Key.of("raft-forwarded", Metadata.ASCII_STRING_MARSHALLER);

  private static final Context.Key<Boolean> FORWARDED = Context.key("forwarded");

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

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    return headers.containsKey(FORWARDED_BY)
        ? Contexts.interceptCall(Context.current().withValue(FORWARDED, true), call, headers, next)
        : next.startCall(call, headers);
  }
}
