package sys.storage.raft.etcdlink;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthenticateRequest;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.StatusRequest;
import sys.storage.raft.etcd.api.StatusResponse;

/** A connection to one endpoint of etcd. Thread-safe. */
final class EtcdConnection implements AutoCloseable {
  /** Exceeds the largest request that etcd recommends, and a list of a million leases. */
  static final int MAX_RESPONSE_BYTES = 16 << 20;

  /** The first key. As the end of a range, it means that the range has no end. */
  static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  private static final RangeRequest ONE_KEY =
      RangeRequest.newBuilder().setKey(ZERO).setCountOnly(true).build();
  static final Metadata.Key<String> TOKEN = key("token");

  /** Makes a member without a leader fail a call at once, and end its streams. */
  private static final Metadata.Key<String> HAS_LEADER = key("hasleader");

  /**
   * A large answer may take this many times as long to begin. etcd builds a large answer completely
   * before it sends the first byte.
   */
  private static final int LARGE_ANSWER_FACTOR = 6;

  private final String url;
  private final ManagedChannel channel;
  private final EtcdConnector connector;

  EtcdConnection(String url, ManagedChannel channel, EtcdConnector connector) {
    this.url = url;
    this.channel = channel;
    this.connector = connector;
  }

  /** Calls that belong together, and may be repeated. */
  @FunctionalInterface
  interface Calls<T> {
    T make(EtcdConnection connection) throws IOException, InterruptedException;
  }

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  String url() {
    return url;
  }

  Duration silence() {
    return connector.silence();
  }

  Duration longSilence() {
    return silence().multipliedBy(LARGE_ANSWER_FACTOR);
  }

  /** Makes the calls, and repeats them with a new token if etcd refuses the old one. */
  <T> T loggedIn(Calls<T> calls) throws IOException, InterruptedException {
    try {
      return calls.make(this);
    } catch (CallFailure failure) {
      if (failure.needsLogin() && connector.forgetToken()) {
        return calls.make(this);
      }
      if (failure.isTimeout()) {
        // A token names a log index, and an etcd that was restored holds each call until it reaches
        // that index.
        var _ = connector.forgetToken();
      }
      throw failure;
    }
  }

  /** Returns a token, or empty if authentication is disabled. */
  Optional<String> logIn(String user, String password) throws CallFailure, InterruptedException {
    var request = AuthenticateRequest.newBuilder().setName(user).setPassword(password).build();
    try {
      return Optional.of(
          answer(start(AuthGrpc.getAuthenticateMethod(), request, headers())).getToken());
    } catch (CallFailure failure) {
      if (failure.says("authentication is not enabled")) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  /** Makes a linearizable read, after which the member has applied all earlier commits. */
  ResponseHeader catchUp() throws CallFailure, InterruptedException {
    return call(KVGrpc.getRangeMethod(), ONE_KEY).getHeader();
  }

  StatusResponse status() throws CallFailure, InterruptedException {
    return call(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
  }

  void readWithoutToken() throws CallFailure, InterruptedException {
    var _ = answer(start(KVGrpc.getRangeMethod(), ONE_KEY, headers()));
  }

  <Q, A extends Message> A call(MethodDescriptor<Q, A> method, Q request)
      throws CallFailure, InterruptedException {
    return answer(start(method, request, MAX_RESPONSE_BYTES));
  }

  <A extends Message> A answer(Responses<A> call) throws CallFailure, InterruptedException {
    return call.take(silence());
  }

  <Q, A extends Message> Responses<A> start(MethodDescriptor<Q, A> method, Q request, int maxBytes)
      throws CallFailure, InterruptedException {
    Metadata headers = headers();
    connector.token(this).ifPresent(token -> headers.put(TOKEN, token));
    return new Responses<>(url, channel, method, request, headers, maxBytes);
  }

  <Q, A extends Message> Responses<A> start(
      MethodDescriptor<Q, A> method, Q request, Metadata headers) {
    return new Responses<>(url, channel, method, request, headers, MAX_RESPONSE_BYTES);
  }

  private static Metadata headers() {
    var headers = new Metadata();
    headers.put(HAS_LEADER, "true");
    headers.put(EtcdOnlyCalls.HEADER, EtcdOnlyCalls.CALL);
    return headers;
  }

  boolean isClosed() {
    return channel.isShutdown();
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
