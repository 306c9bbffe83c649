package sys.storage.raft.server.http;

import com.google.common.net.InetAddresses;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Request;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.kv.KvHeaders;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.auth.Tokens;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.read.ReadableRights;
import sys.storage.raft.engine.store.query.KeyPermissions;
import sys.storage.raft.server.clients.clientlog.ClientLog;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.clients.login.Passwords;
import sys.storage.raft.server.http.HttpRoute.Trait;

/**
 * Authenticates and authorizes requests on the client port while authentication is enabled. A
 * request identifies its user by the {@code Authorization} header or by the connection's client
 * certificate.
 */
public final class RequestAuth {

  private static final String ATTRIBUTE = RequestAuth.class.getName();
  private static final String LOGIN_ATTRIBUTE = RequestLogin.class.getName();

  private final ReadableRights state;
  private final Passwords passwords;
  private final Tokens tokens;
  private final Entrance entrance;

  public RequestAuth(ReadableRights state, Passwords passwords, Tokens tokens, Entrance entrance) {
    this.entrance = entrance;
    this.state = state;
    this.tokens = tokens;
    this.passwords = passwords;
  }

  /** Requires a user for every path that does not have {@link Trait#WITHOUT_USER}. */
  public void addTo(RoutesConfig routes) {
    routes.before(ctx -> {
      ctx.attribute(ATTRIBUTE, this);
      if (!HttpRoute.has(withoutEnd(ctx.path()), Trait.WITHOUT_USER)) {
        requireUser(ctx);
      }
    });
  }

  /** Sends a client away while this member waits for authentication to be enabled. */
  public void requireOpen() {
    if (state.rights().isClosed()) {
      // Clients of all releases answer this problem by trying another member.
      throw ProblemException.noLeader(PermissionChecker.CLOSED);
    }
  }

  /** Requires an authenticated user, with any permissions, if authentication is enabled. */
  public void requireUser(Context ctx) {
    requireOpen();
    PermissionChecker rights = state.rights();
    if (rights.areChecked()) {
      try {
        Caller caller = caller(ctx);
        rights.requireUser(caller);
        ctx.attribute(ClientLog.USER, caller.user());
      } catch (EtcdFailure refused) {
        throw problem(ctx, refused);
      }
    }
  }

  /** Requires a user with the {@code root} role, if authentication is enabled. */
  public void requireRoot(Context ctx) {
    try {
      state.rights().requireAdministrator(caller(ctx));
    } catch (EtcdFailure refused) {
      throw problem(ctx, refused);
    }
  }

  /** Strips a trailing slash, so that a path has the same traits with and without one. */
  private static String withoutEnd(String path) {
    return path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }

  /**
   * Returns a predicate that tests whether the request's user may read a key. Each test uses the
   * permissions in force at that moment. The predicate's argument is empty if this member does not
   * know which key the data belongs to. Such data is readable only while authentication is
   * disabled.
   */
  public Predicate<Optional<ByteString>> reader(Context ctx) {
    return key -> {
      PermissionChecker rights = state.rights();
      if (!rights.areChecked()) {
        return true;
      }
      try {
        if (key.isPresent()) {
          rights.require(PermissionChecker.Use.READ, caller(ctx), key.get(), ByteString.EMPTY);
        }
        return key.isPresent();
      } catch (EtcdFailure refused) {
        return false;
      }
    };
  }

  /** Describes the request's user for the web page, by the accounts in force at this moment. */
  public Viewer viewer(Context ctx) {
    PermissionChecker rights = state.rights();
    if (!rights.areChecked()) {
      return Viewer.ANYBODY;
    }
    try {
      Caller caller = caller(ctx);
      if (caller.equals(Caller.ANONYMOUS)) {
        return new Viewer(true, Optional.empty(), false, Optional.empty());
      }
      rights.requireUser(caller);
      return new Viewer(true, Optional.of(caller.user()), isRoot(rights, caller), Optional.empty());
    } catch (EtcdFailure refused) {
      String why =
          refused.reason() == EtcdFailure.Reason.TOO_MANY_LOGINS
              ? "Too many logins are waiting."
              : "The user name or password is wrong.";
      return new Viewer(true, Optional.empty(), false, Optional.of(why));
    }
  }

  private static boolean isRoot(PermissionChecker rights, Caller caller) {
    try {
      rights.requireAdministrator(caller);
      return true;
    } catch (EtcdFailure _) {
      return false;
    }
  }

  public static RequestAuth of(Context ctx) {
    return Objects.requireNonNull(ctx.<RequestAuth>attribute(ATTRIBUTE), "a port without users");
  }

  /** Returns the caller of a request. */
  public Caller caller(Context ctx) throws EtcdFailure {
    if (!state.rights().areChecked()) {
      return Caller.ANONYMOUS;
    }
    RequestLogin login = ctx.attribute(LOGIN_ATTRIBUTE);
    if (login == null) {
      login = login(ServletContextRequest.getServletContextRequest(ctx.req()));
      ctx.attribute(LOGIN_ATTRIBUTE, login);
    }
    return login.caller(state.rights().accounts());
  }

  /** Captures a request's credentials, without checking them. */
  public RequestLogin login(Request request) {
    Credentials credentials =
        Optional.ofNullable(request.getHeaders().get(HttpHeader.AUTHORIZATION))
            .map(Credentials::of)
            .orElseGet(() -> ofConnection(request));
    var client = (InetSocketAddress) request.getConnectionMetaData().getRemoteSocketAddress();
    return new RequestLogin(passwords, tokens, client, credentials);
  }

  private Credentials ofConnection(Request request) {
    // A member that asks for the viewer of its page does not lend the viewer its own identity.
    if (request.getHeaders().contains(KvHeaders.FORWARDED)) {
      return new Credentials.None();
    }
    ConnectionMetaData ends = request.getConnectionMetaData();
    return ClientCertificates.of(request)
        .map(Credentials::of)
        .orElseGet(() ->
            entrance.trusts(ends.getRemoteSocketAddress(), ends.getLocalSocketAddress())
                ? new Credentials.TrustedConnection()
                : new Credentials.None());
  }

  /**
   * Identifies the caller without blocking. Returns empty if the credentials are missing or
   * invalid, or if their password has not been checked yet.
   */
  public Optional<Caller> knownCaller(Request request) {
    if (!state.rights().areChecked()) {
      return Optional.of(Caller.ANONYMOUS);
    }
    try {
      Caller caller = login(request).callerAtOnce(state.rights().accounts());
      state.rights().requireUser(caller);
      request.setAttribute(ClientLog.USER, caller.user());
      return Optional.of(caller);
    } catch (EtcdFailure _) {
      return Optional.empty();
    }
  }

  /** Implements {@link RequestHolders}. */
  public Optional<Holder> holderAtOnce(Request request, String address) {
    Accounts accounts = state.rights().accounts();
    Caller caller = Caller.ANONYMOUS;
    if (accounts.enabled()) {
      try {
        RequestLogin login = login(request);
        caller = login.callerAtOnce(accounts);
        if (caller.equals(Caller.ANONYMOUS) && login.hasPassword()) {
          return Optional.empty();
        }
      } catch (EtcdFailure _) {
        // The route refuses these credentials, and until then the address holds the request.
      }
    }
    return Optional.of(
        HttpRoute.USAGE.path().equals(request.getHttpURI().getPath())
            ? accounts.inspector(caller, address)
            : accounts.holder(caller, address));
  }

  /** Returns who holds what a request takes. Invalid credentials count as none. */
  public Holder holder(Context ctx) {
    Caller caller;
    try {
      caller = caller(ctx);
    } catch (EtcdFailure _) {
      caller = Caller.ANONYMOUS;
    }
    return state.rights().accounts().holder(caller, address(ctx));
  }

  /** Returns the client's address, as a holder has it. */
  public static String address(Context ctx) {
    return InetAddresses.toAddrString(InetAddress.ofLiteral(ctx.req().getRemoteAddr()));
  }

  /** Whether the permissions that are in force now let a caller use a key. */
  public boolean permits(Caller caller, PermissionChecker.Use use, Key key) {
    try {
      state
          .rights()
          .require(use, caller, UnsafeByteOperations.unsafeWrap(key.bytes()), ByteString.EMPTY);
      return true;
    } catch (EtcdFailure _) {
      return false;
    }
  }

  /** Translates a refused login or permission for an HTTP client. */
  public ProblemException problem(Context ctx, EtcdFailure refused) {
    return switch (refused.reason()) {
      case PERMISSION_DENIED ->
          ProblemException.forbidden(
              Problem.FORBIDDEN,
              "the user does not have permission for " + ctx.method() + " " + ctx.path());
      case TOO_MANY_LOGINS ->
          ProblemException.retryLater(
              Problem.OVERLOADED, "Overloaded", "too many logins are waiting: retry later");
      case USER_EMPTY ->
          ProblemException.loginRequired(
              "this cluster requires a user name and password. " + entrance.loginAdvice());
      default ->
          ProblemException.loginRequired(
              "the user name or password is wrong, or the token has expired. "
                  + entrance.loginAdvice());
    };
  }

  /** Requires a user who may read all keys with the prefix, or all keys if there is no prefix. */
  public void requireRead(Context ctx, Optional<Key> prefix) {
    try {
      KeyPermissions.requirePrefix(state.rights(), caller(ctx), prefix);
    } catch (EtcdFailure refused) {
      throw problem(ctx, refused);
    }
  }

  /** Requires a user who may read a key. */
  public void requireRead(Context ctx, Key key) {
    try {
      KeyPermissions.requireKey(state.rights(), caller(ctx), key);
    } catch (EtcdFailure refused) {
      throw problem(ctx, refused);
    }
  }

  /**
   * Adds the request's user to an encoded command if authentication is enabled, so that the state
   * machine can check the user's permissions.
   */
  public byte[] named(Context ctx, byte[] command) {
    if (!state.rights().areChecked()) {
      return command;
    }
    try {
      return state.rights().named(caller(ctx), command);
    } catch (EtcdFailure refused) {
      throw problem(ctx, refused);
    }
  }
}
