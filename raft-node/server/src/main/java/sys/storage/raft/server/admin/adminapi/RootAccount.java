package sys.storage.raft.server.admin.adminapi;

import com.google.protobuf.ByteString;
import java.security.SecureRandom;
import java.util.Optional;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.admin.remedy.Remedy;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.auth.PasswordHashes;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.command.EtcdCommand.Kind;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserChangePasswordRequest;
import sys.storage.raft.etcd.api.AuthUserDeleteRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;

/**
 * Sets root's password and enables authentication. A repeated call continues an interrupted one.
 * Thread-safe.
 */
public final class RootAccount {

  private static final int TOKEN_KEY_BYTES = 32;

  private final ReadableState state;
  private final ClusterCommands commands;

  /** Lets the status vouch for a password without bcrypt, for as long as root keeps the hash. */
  private volatile Optional<Confirmed> confirmed = Optional.empty();

  private record Confirmed(String version, String hash) {}

  public RootAccount(ReadableState state, Store store) {
    this.state = state;
    this.commands = new ClusterCommands(store);
  }

  /** Returns the state of authentication, without blocking. */
  public NodeStatus.Auth status() {
    PermissionChecker rights = state.rights();
    Accounts accounts = rights.accounts();
    return new NodeStatus.Auth(
        rights.isAuthRequired(),
        accounts.enabled(),
        confirmed
            .filter(_ -> accounts.enabled())
            .filter(it -> accounts.passwordHash(Accounts.ROOT).equals(Optional.of(it.hash())))
            .map(Confirmed::version));
  }

  /** Returns whether anything had to change. Blocks. */
  synchronized boolean set(String password, String version) throws InterruptedException {
    commands.requireCurrent();
    Accounts before = state.rights().accounts();
    // A new hash of the same password would end root's tokens and watches.
    Optional<String> kept =
        before
            .passwordHash(Accounts.ROOT)
            .filter(it -> PasswordHashes.isWellFormed(it) && PasswordHashes.matches(it, password));
    String hash = kept.orElseGet(() -> PasswordHashes.of(password));
    if (kept.isEmpty()) {
      setHash(before, hash);
    }
    if (!before.enabled()) {
      enable();
    }
    confirmed = Optional.of(new Confirmed(version, hash));
    return kept.isEmpty() || !before.enabled();
  }

  private void setHash(Accounts before, String hash) {
    if (before.passwordHash(Accounts.ROOT).isPresent()) {
      commands.execute(
          Kind.USER_CHANGE_PASSWORD,
          AuthUserChangePasswordRequest.newBuilder()
              .setName(Accounts.ROOT)
              .setHashedPassword(hash)
              .build());
      return;
    }
    // As in etcd, a user without a password can get one only by being created again.
    if (before.users().containsKey(Accounts.ROOT)) {
      if (before.enabled()) {
        throw ProblemException.forbidden(
            Problem.FORBIDDEN,
            "root was created with --no-password, and can get one only while authentication is"
                + " disabled: run etcdctl auth disable, and then require authentication again. "
                + Remedy.STOP_REQUIRING_AUTH.text());
      }
      commands.execute(
          Kind.USER_DELETE, AuthUserDeleteRequest.newBuilder().setName(Accounts.ROOT).build());
    }
    commands.execute(
        Kind.USER_ADD,
        AuthUserAddRequest.newBuilder().setName(Accounts.ROOT).setHashedPassword(hash).build());
  }

  private void enable() {
    commands.execute(
        Kind.USER_GRANT_ROLE,
        AuthUserGrantRoleRequest.newBuilder()
            .setUser(Accounts.ROOT)
            .setRole(Accounts.ROOT)
            .build());
    byte[] key = new byte[TOKEN_KEY_BYTES];
    new SecureRandom().nextBytes(key);
    commands.execute(
        Kind.AUTH_ENABLE,
        AuthEnableRequest.newBuilder().setTokenKey(ByteString.copyFrom(key)).build());
  }
}
