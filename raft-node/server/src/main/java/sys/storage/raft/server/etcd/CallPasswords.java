package sys.storage.raft.server.etcd;

import io.grpc.Context;
import java.util.concurrent.CompletableFuture;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.auth.PasswordHashes;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.read.ReadableRights;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserChangePasswordRequest;
import sys.storage.raft.etcd.api.AuthenticateRequest;
import sys.storage.raft.server.clients.login.Passwords;
import sys.storage.raft.server.etcd.rpc.ApiCall;
import sys.storage.raft.server.etcd.rpc.CallMemory;

/** Gives the password fields of the current call the meaning that they have in etcd. */
final class CallPasswords {

  private final ReadableRights state;
  private final CallerAuthenticator authenticator;
  private final Passwords passwords;

  CallPasswords(ReadableRights state, CallerAuthenticator authenticator, Passwords passwords) {
    this.state = state;
    this.authenticator = authenticator;
    this.passwords = passwords;
  }

  CompletableFuture<Caller> check(Accounts accounts, AuthenticateRequest login) {
    return duringCall(
        passwords.check(
            accounts, ApiCall.current().client(), login.getName(), login.getPassword()));
  }

  /**
   * Returns the hash to store. etcd ignores {@code hashedPassword}, even with an empty password.
   */
  CompletableFuture<String> hashOf(AuthUserAddRequest user) throws EtcdFailure {
    return user.getOptions().getNoPassword()
        ? CompletableFuture.completedFuture("")
        : hash(user.getPassword());
  }

  /** Returns the hash to store. A change with neither a password nor a hash locks the account. */
  CompletableFuture<String> hashOf(AuthUserChangePasswordRequest change) throws EtcdFailure {
    if (!change.getPassword().isEmpty()) {
      return hash(change.getPassword());
    }
    return CompletableFuture.completedFuture(PasswordHashes.fromBase64(change.getHashedPassword()));
  }

  private CompletableFuture<String> hash(String password) throws EtcdFailure {
    return duringCall(passwords.hash(ApiCall.current().client(), password, seemsAdministrator()));
  }

  /** This member may lag, so only the command's execution can refuse the caller. */
  private boolean seemsAdministrator() {
    try {
      state.rights().requireAdministrator(authenticator.caller());
      return true;
    } catch (EtcdFailure _) {
      return false;
    }
  }

  /** Ends queued work with the call. Other requests must not wait for the call's memory. */
  private static <T> CompletableFuture<T> duringCall(CompletableFuture<T> work) {
    if (!work.isDone()) {
      Context.current().addListener(_ -> work.cancel(false), Runnable::run);
      CallMemory.current().awaitLogin();
    }
    return work;
  }
}
