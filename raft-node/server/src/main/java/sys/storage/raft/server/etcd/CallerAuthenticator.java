package sys.storage.raft.server.etcd;

import com.google.common.base.Suppliers;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.auth.Tokens;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.EtcdFailure.Reason;
import sys.storage.raft.engine.state.read.ReadableRights;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.InspectionGrpc;
import sys.storage.raft.server.etcd.rpc.ApiCall;
import sys.storage.raft.tls.CertificateUserNameExtractor;

/** Identifies the user of a call by its token or, without a token, by its connection. */
final class CallerAuthenticator implements ServerInterceptor {

  static final Metadata.Key<String> TOKEN = key("token");

  /** HTTP gateways send the token under this name. */
  private static final Metadata.Key<String> AUTHORIZATION = key("authorization");

  private static final String BEARER = "Bearer ";

  private static final Context.Key<Presented> PRESENTED = Context.key("credentials");

  /** The credentials of a call, which may be a stream that stays open for days. */
  private static final class Presented {

    private final Optional<String> token;
    private final Optional<SSLSession> session;
    private final boolean trusted;

    /**
     * Whether the token passed an earlier check in the same call. Such a token does not expire
     * while the call is open.
     */
    private volatile boolean wasGood;

    /** Parsing a certificate's name costs more than the rest of a check. */
    private final Supplier<Optional<String>> certifiedUser =
        Suppliers.memoize(this::userOfCertificate);

    private Presented(Optional<String> token, Optional<SSLSession> session, boolean trusted) {
      this.trusted = trusted;
      this.token = token;
      this.session = session;
    }

    private Optional<String> userOfCertificate() {
      try {
        return session.isPresent()
            ? CertificateUserNameExtractor.of(session.get().getPeerPrincipal())
            : Optional.empty();
      } catch (SSLPeerUnverifiedException e) {
        return Optional.empty();
      }
    }
  }

  private final ReadableRights state;
  private final Tokens tokens;
  private final Optional<OptionalTlsNegotiator> tls;

  /**
   * @param tls provides the client certificates; empty if the port accepts only plain text
   */
  CallerAuthenticator(ReadableRights state, Tokens tokens, Optional<OptionalTlsNegotiator> tls) {
    this.state = state;
    this.tokens = tokens;
    this.tls = tls;
  }

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    Optional<String> token =
        Optional.ofNullable(headers.get(TOKEN))
            .or(() -> Optional.ofNullable(headers.get(AUTHORIZATION)))
            .map(it -> it.startsWith(BEARER) ? it.substring(BEARER.length()) : it);
    Optional<SSLSession> session = tls.flatMap(it -> it.sessionOf(call.getAttributes()));
    boolean trusted = ApiCall.current().connection().isTrusted();
    var shown = new Presented(token, session, trusted);
    // A login claims its connection once it has shown who is calling.
    if (!call.getMethodDescriptor().equals(AuthGrpc.getAuthenticateMethod())
        || !state.rights().accounts().enabled()) {
      claim(call.getMethodDescriptor(), shown);
    }
    return token.isEmpty() && session.isEmpty() && !trusted
        ? next.startCall(call, headers)
        : Contexts.interceptCall(
            Context.current().withValue(PRESENTED, shown), call, headers, next);
  }

  private void claim(MethodDescriptor<?, ?> method, Presented shown) {
    Accounts accounts = state.rights().accounts();
    ApiCall call = ApiCall.current();
    Caller caller = Caller.ANONYMOUS;
    try {
      caller = accounts.enabled() ? identify(accounts, shown) : caller;
    } catch (EtcdFailure _) {
      // The service refuses the token, and until then the address holds the call.
    }
    call.identify(caller.user());
    String address = call.connection().address();
    call.claimFor(
        InspectionGrpc.SERVICE_NAME.equals(method.getServiceName())
            ? accounts.inspector(caller, address)
            : accounts.holder(caller, address));
  }

  /**
   * Hands a connection to the user who has just logged in on it. Root always gets its token, with
   * which it can look for the cause of a refusal.
   */
  static void claimAfterLogin(ApiCall login, Accounts accounts, Caller user) {
    Holder holder = accounts.holder(user, login.connection().address());
    login.identify(user.user());
    if (holder.root()) {
      var _ = login.connection().claim(holder);
    } else {
      login.claimFor(holder);
    }
  }

  /**
   * Returns the caller of the current call.
   *
   * @throws EtcdFailure if the call's token is invalid
   */
  Caller caller() throws EtcdFailure {
    Accounts accounts = state.rights().accounts();
    Presented shown = PRESENTED.get();
    if (!accounts.enabled() || shown == null) {
      return Caller.ANONYMOUS;
    }
    Caller caller = identify(accounts, shown);
    ApiCall.current().identify(caller.user());
    return caller;
  }

  private Caller identify(Accounts accounts, Presented shown) throws EtcdFailure {
    if (shown.token.isPresent()) {
      Caller caller =
          tokens
              .check(accounts, shown.token.get(), shown.wasGood)
              .orElseThrow(() -> new EtcdFailure(Reason.INVALID_AUTH_TOKEN));
      shown.wasGood = true;
      return caller;
    }
    return shown
        .certifiedUser
        .get()
        .map(accounts::certifiedCaller)
        .orElseGet(() -> shown.trusted ? accounts.caller(Accounts.ROOT) : Caller.ANONYMOUS);
  }

  /**
   * Adds the caller to a command if authentication is enabled, so that the state machine can check
   * the caller's permissions.
   */
  byte[] named(Caller caller, byte[] command) throws EtcdFailure {
    return state.rights().named(caller, command);
  }

  /** Issues a token for a user who has just authenticated. */
  String token(Accounts accounts, Caller user) {
    return tokens.sign(accounts, user);
  }
}
