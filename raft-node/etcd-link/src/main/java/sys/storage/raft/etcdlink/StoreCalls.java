package sys.storage.raft.etcdlink;

import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.engine.standby.etcd.EtcdClient;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthenticateRequest;

/**
 * A command's connection to the etcd API of this store. It outlasts a failover by repeating its
 * calls, so each call must be safe to repeat. Not thread-safe.
 */
public final class StoreCalls implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final Set<Status.Code> PASSING =
      Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED, Status.Code.CANCELLED);

  private static final Metadata.Key<String> REASON =
      Metadata.Key.of("raft-reason", Metadata.ASCII_STRING_MARSHALLER);

  private final PrimaryAccess access;
  private final EtcdConnector connector;
  private int endpoint;
  private long repetitions;
  private ManagedChannel channel;
  private Optional<Metadata> login = Optional.empty();

  /** Until a member has answered, a failure more likely means a wrong flag than a failover. */
  private boolean reached;

  public StoreCalls(PrimaryAccess access) throws IOException {
    this.access = access;
    this.connector = new EtcdConnector(access, TIMEOUT);
    this.channel = connector.channel(access.endpoints().getFirst());
  }

  public <Q, A> A call(MethodDescriptor<Q, A> method, Q request)
      throws IOException, InterruptedException {
    return call(method, request, TIMEOUT);
  }

  /**
   * Makes a call whose attempts may each take this long.
   *
   * @throws EtcdClient.Compacted if the revision is gone
   * @throws EtcdClient.TooLarge if a transaction must be split
   */
  public <Q, A> A call(MethodDescriptor<Q, A> method, Q request, Duration timeout)
      throws IOException, InterruptedException {
    long end = System.nanoTime() + PATIENCE.toNanos();
    for (int attempt = 1; ; attempt++) {
      boolean oldLogin = login.isPresent();
      try {
        A answer = send(method, request, headers(), timeout);
        reached = true;
        return answer;
      } catch (StatusRuntimeException e) {
        var failure = new CallFailure(access.endpoints().get(endpoint), e.getStatus());
        reached |= failure.says("etcdserver: ");
        boolean passing =
            PASSING.contains(e.getStatus().getCode())
                || failure.says("too many requests")
                || (oldLogin && failure.needsLogin());
        // Only some members have a new call during a rolling update.
        boolean tryOthers =
            attempt < access.endpoints().size() && (passing || failure.isUnimplemented());
        if (!tryOthers && !(passing && reached && System.nanoTime() - end < 0)) {
          throw explained(failure, Optional.ofNullable(e.getTrailers()).map(it -> it.get(REASON)));
        }
        repetitions++;
        if (failure.needsLogin()) {
          login = Optional.empty();
        }
        Thread.sleep(PAUSE);
        channel.shutdownNow();
        endpoint = (endpoint + 1) % access.endpoints().size();
        channel = connector.channel(access.endpoints().get(endpoint));
      }
    }
  }

  private Metadata headers() {
    if (login.isEmpty()) {
      var headers = new Metadata();
      access
          .login()
          .flatMap(this::logIn)
          .ifPresent(token -> headers.put(EtcdConnection.TOKEN, token));
      login = Optional.of(headers);
    }
    return login.orElseThrow();
  }

  private Optional<String> logIn(Login user) {
    var request =
        AuthenticateRequest.newBuilder().setName(user.user()).setPassword(user.password()).build();
    try {
      return Optional.of(
          send(AuthGrpc.getAuthenticateMethod(), request, new Metadata(), TIMEOUT).getToken());
    } catch (StatusRuntimeException e) {
      if (String.valueOf(e.getMessage()).contains("authentication is not enabled")) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private <Q, A> A send(
      MethodDescriptor<Q, A> method, Q request, Metadata headers, Duration timeout) {
    return ClientCalls.blockingUnaryCall(
        ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers)),
        method,
        CallOptions.DEFAULT
            .withDeadlineAfter(timeout)
            .withMaxInboundMessageSize(EtcdConnection.MAX_RESPONSE_BYTES),
        request);
  }

  /** Counts the calls that were sent again, whose first attempt may have had its effect. */
  public long repetitions() {
    return repetitions;
  }

  private IOException explained(CallFailure failure, Optional<String> reason) {
    String text =
        access.endpoints().get(endpoint)
            + ": "
            + failure.reason()
            + reason.map(it -> " (" + it + ")").orElse("");
    if (failure.says("has been compacted")) {
      return new EtcdClient.Compacted("the history was compacted meanwhile: run the command again");
    }
    if (failure.says("too many operations") || failure.says("too large")) {
      return new EtcdClient.TooLarge(text);
    }
    return new IOException(text + ": " + nextStep(failure), failure);
  }

  private String nextStep(CallFailure failure) {
    if (failure.needsLogin() || failure.says("authentication failed")) {
      return "give the password (--user) or the certificate (--cert) of a user that may use these keys. usage, and a change of a quota, need the role root";
    }
    if (failure.isUnimplemented()) {
      return "this command needs a member of RaftCluster 0.6.0 or later";
    }
    if (failure.says("space exceeded")) {
      return "make room first, with the help of raft-node usage";
    }
    return reached
        ? "check the cluster's status, and run the command again"
        : "name a member's etcd port with --endpoints, and with TLS pass --cacert";
  }

  @Override
  public void close() {
    connector.disconnect();
  }
}
