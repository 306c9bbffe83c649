package sys.storage.raft.engine.state.auth;

import com.google.common.base.Suppliers;
import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.EtcdFailure.Reason;
import sys.storage.raft.etcd.api.Permission;

/**
 * Checks the permissions of callers against one version of the accounts. Immutable and thread-safe.
 */
public final class PermissionChecker {

  /**
   * The checker for a cluster without accounts. It permits everything, because authentication is
   * disabled.
   */
  public static final PermissionChecker OF_ALL = new PermissionChecker(Accounts.NONE);

  /** What a {@linkplain #isClosed closed} member tells clients and probes. */
  public static final String CLOSED =
      "this member serves no client until authentication is enabled: retry, or have root's"
          + " password set";

  /** How a command uses a key. */
  public enum Use {
    READ,
    WRITE
  }

  private final Accounts accounts;

  private final boolean authRequired;

  /**
   * Supplies the variant of this checker that requires authentication. It is always the same
   * object, because streams detect a change of the accounts by identity.
   */
  private final Supplier<PermissionChecker> requiringAuth;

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
    this(accounts, accounts.equals(Accounts.NONE) ? 0 : accounts.digest().hashCode(), false);
  }

  private PermissionChecker(Accounts accounts, int hash, boolean authRequired) {
    this.accounts = accounts;
    this.hash = hash;
    this.authRequired = authRequired;
    this.requiringAuth = Suppliers.memoize(() -> new PermissionChecker(accounts, hash, true));
  }

  /**
   * Returns a checker that permits clients nothing while authentication is disabled. The execution
   * of the log must not use it, because members can have different settings.
   */
  public PermissionChecker requiringAuth() {
    return requiringAuth.get();
  }

  public boolean isAuthRequired() {
    return authRequired;
  }

  /** Whether this member refuses all clients, because it waits for authentication. */
  public boolean isClosed() {
    return authRequired && !accounts.enabled();
  }

  /** Requires that this member is not {@linkplain #isClosed closed}. */
  public void requireOpen() throws EtcdFailure {
    if (isClosed()) {
      throw new EtcdFailure(Reason.PERMISSION_DENIED);
    }
  }

  /**
   * Adds the caller to a client's command, so that its execution can check the permissions.
   *
   * @throws EtcdFailure if this member is closed, because the execution would then check nothing
   */
  public byte[] named(Caller caller, byte[] command) throws EtcdFailure {
    requireOpen();
    return areChecked() ? CommandWithCaller.encode(caller, command) : command;
  }

  public Accounts accounts() {
    return accounts;
  }

  /** Whether authentication is enabled or required. */
  public boolean areChecked() {
    return accounts.enabled() || authRequired;
  }

  /** Returns a hash of the accounts, or 0 for {@link Accounts#NONE}. */
  public int hash() {
    return hash;
  }

  private User user(Caller caller, Reason whenMissing) throws EtcdFailure {
    requireOpen();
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
    return !areChecked() || caller.equals(Caller.CLUSTER);
  }

  /** Requires an authenticated user, regardless of the user's permissions. */
  public void requireUser(Caller caller) throws EtcdFailure {
    if (!mayDoAll(caller)) {
      var _ = user(caller, Reason.PERMISSION_DENIED);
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

  /** Returns which keys a caller may read. */
  public ReadableRanges readableBy(Caller caller) throws EtcdFailure {
    return ranges(Use.READ, caller)
        .<ReadableRanges>map(it -> it::firstPartOf)
        .orElse(ReadableRanges.ALL);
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
