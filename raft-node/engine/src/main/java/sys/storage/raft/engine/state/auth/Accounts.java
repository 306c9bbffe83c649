package sys.storage.raft.engine.state.auth;

import com.google.protobuf.ByteString;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.etcd.api.Permission;

/**
 * All users and roles.
 *
 * @param enabled whether authentication is enabled
 * @param revision counts the changes, starting at 1
 * @param tokenKey one part of the key with which members sign tokens. Backups contain it, so the
 *     key also has the cluster's secret; replaced whenever authentication is enabled
 * @param users the users by name
 * @param roles maps each role's name to its permissions, which are sorted by key
 */
public record Accounts(
    boolean enabled,
    long revision,
    ByteString tokenKey,
    SortedMap<String, User> users,
    SortedMap<String, List<Permission>> roles,
    AccountsDigest digest) {

  /**
   * The name of the administrator role, and also of the user that must exist before authentication
   * can be enabled.
   */
  public static final String ROOT = "root";

  /**
   * The size limit for the result of {@link AccountsCodec#encode}. The accounts are held entirely
   * in memory, and are written to each snapshot in one piece.
   */
  public static final int MAX_BYTES = 8 << 20;

  public static final Accounts NONE =
      new Accounts(
          false, 1, ByteString.EMPTY, Collections.emptySortedMap(), Collections.emptySortedMap());

  public Accounts {
    users = Collections.unmodifiableSortedMap(users);
    roles = Collections.unmodifiableSortedMap(roles);
  }

  public Accounts(
      boolean enabled,
      long revision,
      ByteString tokenKey,
      SortedMap<String, User> users,
      SortedMap<String, List<Permission>> roles) {
    this(
        enabled,
        revision,
        tokenKey,
        users,
        roles,
        AccountsDigest.NOTHING.after(
            AccountsCodec.head(enabled, revision, tokenKey), users, roles));
  }

  /** Returns the next revision of the accounts, which takes over the maps. */
  Accounts next(SortedMap<String, User> newUsers, SortedMap<String, List<Permission>> newRoles)
      throws EtcdFailure {
    AccountsDigest changed =
        digest.after(AccountsCodec.head(enabled, revision + 1, tokenKey), newUsers, newRoles);
    if (changed.bytes() > MAX_BYTES) {
      throw new EtcdFailure(EtcdFailure.Reason.TOO_MANY_ACCOUNTS);
    }
    return new Accounts(enabled, revision + 1, tokenKey, newUsers, newRoles, changed);
  }

  /**
   * Returns the caller for a user who has just authenticated. An unknown user has no permissions.
   */
  public Caller caller(String user) {
    User found = users.get(user);
    return new Caller(user, found == null ? 0 : found.since());
  }

  /**
   * Returns the caller for the common name of a client certificate. A declared user with a password
   * is anonymous, because it may still have a certificate from before its login was changed.
   */
  public Caller certifiedCaller(String user) {
    User found = users.get(user);
    return found != null && !found.owner().isEmpty() && found.passwordHash().isPresent()
        ? Caller.ANONYMOUS
        : caller(user);
  }

  /** Returns who holds what a caller takes from an address. */
  public Holder holder(Caller caller, String address) {
    User found = enabled ? users.get(caller.user()) : null;
    if (found == null) {
      return Holder.ofAddress(address);
    }
    return found.roles().contains(ROOT)
        ? new Holder(caller.user(), address, true)
        : Holder.ofUser(caller.user());
  }

  /** Like {@link #holder}, for a call with which an administrator looks for trouble. */
  public Holder inspector(Caller caller, String address) {
    Holder usual = holder(caller, address);
    return usual.root() || !enabled ? Holder.ofAdministrator(address) : usual;
  }

  /** Returns a user's password hash, or empty if the user is unknown or has no password. */
  public Optional<String> passwordHash(String user) {
    return Optional.ofNullable(users.get(user)).flatMap(User::passwordHash);
  }
}
