package sys.storage.raft.server.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import sys.storage.raft.engine.admin.remedy.Remedy;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.auth.User;
import sys.storage.raft.engine.state.command.EtcdChecks;
import sys.storage.raft.engine.state.command.EtcdCommand.Kind;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.EtcdFailure.Reason;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.etcd.api.AuthDisableRequest;
import sys.storage.raft.etcd.api.AuthDisableResponse;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthEnableResponse;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthRoleAddRequest;
import sys.storage.raft.etcd.api.AuthRoleAddResponse;
import sys.storage.raft.etcd.api.AuthRoleDeleteRequest;
import sys.storage.raft.etcd.api.AuthRoleDeleteResponse;
import sys.storage.raft.etcd.api.AuthRoleGetRequest;
import sys.storage.raft.etcd.api.AuthRoleGetResponse;
import sys.storage.raft.etcd.api.AuthRoleGrantPermissionRequest;
import sys.storage.raft.etcd.api.AuthRoleGrantPermissionResponse;
import sys.storage.raft.etcd.api.AuthRoleListRequest;
import sys.storage.raft.etcd.api.AuthRoleListResponse;
import sys.storage.raft.etcd.api.AuthRoleRevokePermissionRequest;
import sys.storage.raft.etcd.api.AuthRoleRevokePermissionResponse;
import sys.storage.raft.etcd.api.AuthStatusRequest;
import sys.storage.raft.etcd.api.AuthStatusResponse;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserAddResponse;
import sys.storage.raft.etcd.api.AuthUserChangePasswordRequest;
import sys.storage.raft.etcd.api.AuthUserChangePasswordResponse;
import sys.storage.raft.etcd.api.AuthUserDeleteRequest;
import sys.storage.raft.etcd.api.AuthUserDeleteResponse;
import sys.storage.raft.etcd.api.AuthUserGetRequest;
import sys.storage.raft.etcd.api.AuthUserGetResponse;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleResponse;
import sys.storage.raft.etcd.api.AuthUserListRequest;
import sys.storage.raft.etcd.api.AuthUserListResponse;
import sys.storage.raft.etcd.api.AuthUserRevokeRoleRequest;
import sys.storage.raft.etcd.api.AuthUserRevokeRoleResponse;
import sys.storage.raft.etcd.api.AuthenticateRequest;
import sys.storage.raft.etcd.api.AuthenticateResponse;
import sys.storage.raft.etcd.api.Permission;
import sys.storage.raft.server.clients.entrance.InternalProtection;
import sys.storage.raft.server.clients.login.Passwords;
import sys.storage.raft.server.etcd.rpc.ApiCall;

/** Serves etcd's RPCs for users and roles. Only password hashes are replicated and stored. */
final class AuthService extends AuthGrpc.AuthImplBase {

  private static final int TOKEN_KEY_BYTES = 32;

  /** Access to all keys, which the root role has regardless of what was granted to it. */
  private static final Permission EVERYTHING =
      Permission.newBuilder()
          .setPermType(Permission.Type.READWRITE)
          .setRangeEnd(ByteString.copyFrom(new byte[1]))
          .build();

  private final ReadableState state;
  private final CommandSubmitter commands;
  private final LinearizableQueryExecutor queries;
  private final CallerAuthenticator authenticator;
  private final CallPasswords passwords;
  private final InternalProtection internal;
  private final SecureRandom random = new SecureRandom();

  AuthService(
      ReadableState state,
      CommandSubmitter commands,
      LinearizableQueryExecutor queries,
      CallerAuthenticator authenticator,
      Passwords passwords,
      InternalProtection internal) {
    this.internal = internal;
    this.state = state;
    this.commands = commands;
    this.queries = queries;
    this.authenticator = authenticator;
    this.passwords = new CallPasswords(state, authenticator, passwords);
  }

  /** Replicates a change to users or roles through the log. */
  private <A extends MessageLite> void change(
      Kind kind, MessageLite request, StreamObserver<A> out, Parser<A> parser) {
    EtcdRequestRouter.respond(commands.submit(kind, request, ReplyDecoder.parsing(parser)), out);
  }

  @Override
  public void authEnable(AuthEnableRequest request, StreamObserver<AuthEnableResponse> out) {
    Optional<String> objection =
        internal.objectionToLogins().filter(_ -> !state.rights().accounts().enabled());
    if (objection.isPresent()) {
      out.onError(
          Status.FAILED_PRECONDITION
              .withDescription("etcdserver: " + objection.get())
              .asRuntimeException());
      return;
    }
    byte[] key = new byte[TOKEN_KEY_BYTES];
    random.nextBytes(key);
    change(
        Kind.AUTH_ENABLE,
        AuthEnableRequest.newBuilder().setTokenKey(ByteString.copyFrom(key)).build(),
        out,
        AuthEnableResponse.parser());
  }

  @Override
  public void authDisable(AuthDisableRequest request, StreamObserver<AuthDisableResponse> out) {
    // The commands that follow this one in the log would be executed without any check.
    if (state.rights().isAuthRequired()) {
      out.onError(refusalToDisable());
      return;
    }
    change(Kind.AUTH_DISABLE, request, out, AuthDisableResponse.parser());
  }

  @FunctionalInterface
  private interface PendingHash {
    CompletableFuture<String> start() throws EtcdFailure;
  }

  /** Passes a password's hash to {@code then}, in the context of the call. */
  private static void withHash(PendingHash pending, StreamObserver<?> out, Consumer<String> then) {
    try {
      var _ =
          pending
              .start()
              .thenAcceptAsync(then, BlockingCallRunner.threads())
              .whenComplete((_, failure) -> {
                if (failure != null) {
                  out.onError(EtcdErrors.of(failure));
                }
              });
    } catch (EtcdFailure refused) {
      out.onError(EtcdErrors.of(refused));
    }
  }

  private StatusRuntimeException refusalToDisable() {
    try {
      state.rights().requireAdministrator(authenticator.caller());
    } catch (EtcdFailure refused) {
      return EtcdErrors.of(refused);
    }
    return Status.FAILED_PRECONDITION
        .withDescription(
            "etcdserver: this member requires authentication. " + Remedy.STOP_REQUIRING_AUTH.text())
        .asRuntimeException();
  }

  @Override
  public void userAdd(AuthUserAddRequest request, StreamObserver<AuthUserAddResponse> out) {
    withHash(
        () -> passwords.hashOf(request),
        out,
        hash -> add(request.toBuilder().clearPassword().setHashedPassword(hash).build(), out));
  }

  private void add(AuthUserAddRequest user, StreamObserver<AuthUserAddResponse> out) {
    change(Kind.USER_ADD, user, out, AuthUserAddResponse.parser());
  }

  @Override
  public void userChangePassword(
      AuthUserChangePasswordRequest request, StreamObserver<AuthUserChangePasswordResponse> out) {
    withHash(
        () -> passwords.hashOf(request),
        out,
        hash ->
            change(
                Kind.USER_CHANGE_PASSWORD,
                request.toBuilder().clearPassword().setHashedPassword(hash).build(),
                out,
                AuthUserChangePasswordResponse.parser()));
  }

  @Override
  public void userDelete(
      AuthUserDeleteRequest request, StreamObserver<AuthUserDeleteResponse> out) {
    change(Kind.USER_DELETE, request, out, AuthUserDeleteResponse.parser());
  }

  @Override
  public void userGrantRole(
      AuthUserGrantRoleRequest request, StreamObserver<AuthUserGrantRoleResponse> out) {
    change(Kind.USER_GRANT_ROLE, request, out, AuthUserGrantRoleResponse.parser());
  }

  @Override
  public void userRevokeRole(
      AuthUserRevokeRoleRequest request, StreamObserver<AuthUserRevokeRoleResponse> out) {
    change(Kind.USER_REVOKE_ROLE, request, out, AuthUserRevokeRoleResponse.parser());
  }

  @Override
  public void roleAdd(AuthRoleAddRequest request, StreamObserver<AuthRoleAddResponse> out) {
    change(Kind.ROLE_ADD, request, out, AuthRoleAddResponse.parser());
  }

  @Override
  public void roleDelete(
      AuthRoleDeleteRequest request, StreamObserver<AuthRoleDeleteResponse> out) {
    change(Kind.ROLE_DELETE, request, out, AuthRoleDeleteResponse.parser());
  }

  @Override
  public void roleGrantPermission(
      AuthRoleGrantPermissionRequest request, StreamObserver<AuthRoleGrantPermissionResponse> out) {
    try {
      EtcdChecks.check(request);
    } catch (EtcdFailure mistake) {
      out.onError(EtcdErrors.of(mistake));
      return;
    }
    change(Kind.ROLE_GRANT_PERMISSION, request, out, AuthRoleGrantPermissionResponse.parser());
  }

  @Override
  public void roleRevokePermission(
      AuthRoleRevokePermissionRequest request,
      StreamObserver<AuthRoleRevokePermissionResponse> out) {
    change(Kind.ROLE_REVOKE_PERMISSION, request, out, AuthRoleRevokePermissionResponse.parser());
  }

  // Queries, which are answered from the latest state.

  /** Answers a query about users and roles, if the caller is permitted to see the answer. */
  @FunctionalInterface
  private interface Question<Q, A> {
    A answer(MemberView member, Q request, PermissionChecker rights) throws EtcdFailure;
  }

  private <Q, A> void look(Q request, StreamObserver<A> out, Question<Q, A> question) {
    EtcdRequestRouter.respond(
        queries.ask(
            request,
            (member, asked) -> {
              try {
                return question.answer(member, asked, state.rights());
              } catch (EtcdFailure refused) {
                throw EtcdErrors.of(refused);
              }
            }),
        out);
  }

  /** Requires no credentials, so that a client can find out whether it has to log in. */
  @Override
  public void authStatus(AuthStatusRequest request, StreamObserver<AuthStatusResponse> out) {
    look(
        request,
        out,
        (member, _, rights) ->
            AuthStatusResponse.newBuilder()
                .setHeader(ResponseHeaders.of(member))
                .setEnabled(rights.areChecked())
                .setAuthRevision(rights.accounts().revision())
                .build());
  }

  /**
   * Ignores any token on the call, because some clients send the token that they want to replace.
   */
  @Override
  public void authenticate(AuthenticateRequest request, StreamObserver<AuthenticateResponse> out) {
    EtcdRequestRouter.respond(queries.askAsync(member -> logIn(member, request)), out);
  }

  private CompletableFuture<AuthenticateResponse> logIn(
      MemberView member, AuthenticateRequest request) {
    Accounts accounts = state.rights().accounts();
    ApiCall call = ApiCall.current();
    return passwords
        .check(accounts, request)
        .thenApply(user -> {
          CallerAuthenticator.claimAfterLogin(call, accounts, user);
          return AuthenticateResponse.newBuilder()
              .setHeader(ResponseHeaders.of(member))
              .setToken(authenticator.token(accounts, user))
              .build();
        });
  }

  @Override
  public void userGet(AuthUserGetRequest request, StreamObserver<AuthUserGetResponse> out) {
    look(
        request,
        out,
        (member, asked, rights) -> {
          rights.requireSelf(authenticator.caller(), asked.getName());
          User user = rights.accounts().users().get(asked.getName());
          if (user == null) {
            throw new EtcdFailure(Reason.USER_NOT_FOUND);
          }
          return AuthUserGetResponse.newBuilder()
              .setHeader(ResponseHeaders.of(member))
              .addAllRoles(user.roles())
              .build();
        });
  }

  @Override
  public void userList(AuthUserListRequest request, StreamObserver<AuthUserListResponse> out) {
    look(
        request,
        out,
        (member, _, rights) -> {
          rights.requireAdministrator(authenticator.caller());
          return AuthUserListResponse.newBuilder()
              .setHeader(ResponseHeaders.of(member))
              .addAllUsers(rights.accounts().users().keySet())
              .build();
        });
  }

  @Override
  public void roleGet(AuthRoleGetRequest request, StreamObserver<AuthRoleGetResponse> out) {
    look(
        request,
        out,
        (member, asked, rights) -> {
          rights.requireRole(authenticator.caller(), asked.getRole());
          List<Permission> permissions = rights.accounts().roles().get(asked.getRole());
          if (permissions == null) {
            throw new EtcdFailure(Reason.ROLE_NOT_FOUND);
          }
          return AuthRoleGetResponse.newBuilder()
              .setHeader(ResponseHeaders.of(member))
              .addAllPerm(asked.getRole().equals(Accounts.ROOT) ? List.of(EVERYTHING) : permissions)
              .build();
        });
  }

  @Override
  public void roleList(AuthRoleListRequest request, StreamObserver<AuthRoleListResponse> out) {
    look(
        request,
        out,
        (member, _, rights) -> {
          rights.requireAdministrator(authenticator.caller());
          return AuthRoleListResponse.newBuilder()
              .setHeader(ResponseHeaders.of(member))
              .addAllRoles(rights.accounts().roles().keySet())
              .build();
        });
  }
}
