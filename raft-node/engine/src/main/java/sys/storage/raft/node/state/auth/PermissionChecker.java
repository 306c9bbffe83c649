package sys.storage.raft.node.state.auth;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import sys.storage.raft.etcd.api.Permission;
import sys.storage.raft.node.state.command.Caller;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.state.command.EtcdFailure.Reason;

/**
 * Checks the permissions of callers against one version of the accounts. Immutable and thread-safe.
 */
public final class PermissionChecker {

  /**
   * The checker for a cluster without accounts. It permits everything, because authentication is
   * disabled.
   */
  public static final PermissionChecker OF_ALL = new PermissionChecker(Accounts.NONE);

  /** How a command uses a key. */
  public enum Use {
    READ,
    WRITE
  }

  private final Accounts accounts;

  /** Computed once, because the state publishes its hash after each entry. */
  private final int hash;

  private final Map<String, Granted> granted = new ConcurrentHashMap<>();

  /** The keys that a user may use. */
  private record Granted(KeyRanges reads, KeyRanges writes) {

    private KeyRanges to(Use use) {
      return use == Use.READ ? reads : writes;
    }
  }

  public PermissionChecker(Accounts accounts) {
    this.accounts = accounts;
    this.hash = accounts.equals(Accounts.NONE) ? 0 : Arrays.hashCode(accounts.encode());
  }

  public Accounts accounts() {
    return accounts;
  }

  /** Whether authentication is enabled. */
  public boolean areChecked() {
    return accounts.enabled();
  }

  /** Returns a hash of the accounts, or 0 for {@link Accounts#NONE}. */
  public int hash() {
    return hash;
  }

  private User user(Caller caller, Reason whenMissing) throws EtcdFailure {
    if (caller.user().isEmpty()) {
      throw new EtcdFailure(Reason.USER_EMPTY);
    }
    User user = accounts.users().get(caller.user());
    if (user == null) {
      throw new EtcdFailure(whenMissing);
    }
    if (user.since() != caller.since()) {
      throw new EtcdFailure(Reason.INVALID_AUTH_TOKEN);
    }
    return user;
  }

  private boolean mayDoAll(Caller caller) {
    return !accounts.enabled() || caller.equals(Caller.CLUSTER);
  }

  /** Requires an authenticated user, regardless of the user's permissions. */
  public void requireUser(Caller caller) throws EtcdFailure {
    if (!mayDoAll(caller)) {
      var unused = user(caller, Reason.PERMISSION_DENIED);
    }
  }

  /** Requires a caller with the role {@link Accounts#ROOT}. */
  public void requireAdministrator(Caller caller) throws EtcdFailure {
    if (!mayDoAll(caller) && !user(caller, Reason.USER_NOT_FOUND).roles().contains(Accounts.ROOT)) {
      throw new EtcdFailure(Reason.PERMISSION_DENIED);
    }
  }

  /** Requires that the caller is an administrator or the given user. */
  public void requireSelf(Caller caller, String user) throws EtcdFailure {
    if (!caller.user().equals(user)) {
      requireAdministrator(caller);
    } else {
      requireUser(caller);
    }
  }

  /** Requires that the caller is an administrator or has the given role. */
  public void requireRole(Caller caller, String role) throws EtcdFailure {
    if (!mayDoAll(caller) && !user(caller, Reason.USER_NOT_FOUND).roles().contains(role)) {
      requireAdministrator(caller);
    }
  }

  /**
   * Requires that the caller has permission for all keys of a range.
   *
   * @param end as in the etcd API: empty for a single key, or one zero byte for no upper bound
   */
  public void require(Use use, Caller caller, ByteString key, ByteString end) throws EtcdFailure {
    Optional<KeyRanges> ranges = ranges(use, caller);
    if (ranges.isPresent() && !ranges.get().cover(key, end)) {
      throw new EtcdFailure(Reason.PERMISSION_DENIED);
    }
  }

  /**
   * Requires that the caller has permission for every key of a possibly large set. Only one key per
   * permitted range is checked; the other keys in that range are skipped.
   *
   * @param firstFrom returns the set's first key that is greater than or equal to the argument
   */
  public void requireAll(
      Use use, Caller caller, Function<ByteString, Optional<ByteString>> firstFrom)
      throws EtcdFailure {
    Optional<KeyRanges> ranges = ranges(use, caller);
    if (ranges.isEmpty()) {
      return;
    }
    Optional<ByteString> end = Optional.of(ByteString.EMPTY);
    while (end.isPresent()) {
      Optional<ByteString> next = firstFrom.apply(end.get());
      if (next.isEmpty()) {
        return;
      }
      if (!ranges.get().cover(next.get(), ByteString.EMPTY)) {
        throw new EtcdFailure(Reason.PERMISSION_DENIED);
      }
      end = ranges.get().endBehind(next.get());
    }
  }

  /** Returns the keys that a caller may use, or an empty optional if the caller is unrestricted. */
  private Optional<KeyRanges> ranges(Use use, Caller caller) throws EtcdFailure {
    if (mayDoAll(caller)) {
      return Optional.empty();
    }
    User user = user(caller, Reason.PERMISSION_DENIED);
    return user.roles().contains(Accounts.ROOT)
        ? Optional.empty()
        : Optional.of(granted.computeIfAbsent(caller.user(), _ -> granted(user)).to(use));
  }

  private Granted granted(User user) {
    var reads = new KeyRanges();
    var writes = new KeyRanges();
    for (String role : user.roles()) {
      for (Permission permission : accounts.roles().getOrDefault(role, List.of())) {
        if (permission.getPermType() != Permission.Type.WRITE) {
          reads.add(permission.getKey(), permission.getRangeEnd());
        }
        if (permission.getPermType() != Permission.Type.READ) {
          writes.add(permission.getKey(), permission.getRangeEnd());
        }
      }
    }
    return new Granted(reads, writes);
  }
}
