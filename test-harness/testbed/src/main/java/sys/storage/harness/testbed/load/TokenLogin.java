package sys.storage.harness.testbed.load;

import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.client.Login;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthenticateRequest;
import sys.storage.raft.etcd.api.AuthenticateResponse;

/**
 * Logs the calls of one channel in, as etcd's clients do. A call fails without being sent if the
 * login does. Thread-safe.
 */
final class TokenLogin implements ClientInterceptor {

  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
  private static final long LOGIN_SECONDS = 10;

  private final AuthenticateRequest request;
  private Optional<ListenableFuture<AuthenticateResponse>> attempt = Optional.empty();

  TokenLogin(Login login) {
    request =
        AuthenticateRequest.newBuilder()
            .setName(login.user())
            .setPassword(login.password())
            .build();
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    return next.newCall(method, options.withCallCredentials(new Token(logIn(next))));
  }

  private synchronized ListenableFuture<AuthenticateResponse> logIn(Channel channel) {
    if (attempt.filter(it -> it.state() != Future.State.FAILED).isEmpty()) {
      attempt =
          Optional.of(
              AuthGrpc.newFutureStub(channel)
                  .withDeadlineAfter(LOGIN_SECONDS, TimeUnit.SECONDS)
                  .authenticate(request));
    }
    return attempt.orElseThrow();
  }

  private static final class Token extends CallCredentials {

    private final ListenableFuture<AuthenticateResponse> login;

    private Token(ListenableFuture<AuthenticateResponse> login) {
      this.login = login;
    }

    @Override
    public void applyRequestMetadata(RequestInfo call, Executor executor, MetadataApplier applier) {
      login.addListener(() -> apply(applier), Runnable::run);
    }

    private void apply(MetadataApplier applier) {
      if (login.state() == Future.State.SUCCESS) {
        var headers = new Metadata();
        headers.put(TOKEN, login.resultNow().getToken());
        applier.apply(headers);
      } else {
        applier.fail(
            Status.UNAVAILABLE
                .withDescription("the login has failed")
                .withCause(login.exceptionNow()));
      }
    }
  }
}
