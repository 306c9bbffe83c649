package sys.storage.raft.engine.state.auth;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.EtcdFailure.Reason;
import sys.storage.raft.etcd.api.AuthDisableRequest;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthRoleAddRequest;
import sys.storage.raft.etcd.api.AuthRoleDeleteRequest;
import sys.storage.raft.etcd.api.AuthRoleGrantPermissionRequest;
import sys.storage.raft.etcd.api.AuthRoleRevokePermissionRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserChangePasswordRequest;
import sys.storage.raft.etcd.api.AuthUserDeleteRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.AuthUserRevokeRoleRequest;
import sys.storage.raft.etcd.api.Permission;

/** Applies a request of etcd's Auth API to the users and roles. */
public final class AccountChanges {

  private static final Comparator<ByteString> ORDER =
      ByteString.unsignedLexicographicalComparator();

  private final Accounts before;
  private final SortedMap<String, User> users;
  private final SortedMap<String, List<Permission>> roles;

  private AccountChanges(Accounts before) {
    this.before = before;
    this.users = new TreeMap<>(before.users());
    this.roles = new TreeMap<>(before.roles());
  }

  /**
   * Returns the accounts after a request, or the same object if the request is a no-op.
   *
   * @throws EtcdFailure if the request is refused
   */
  public static Accounts apply(MessageLite request, Accounts before) throws EtcdFailure {
    var changes = new AccountChanges(before);
    return switch (request) {
      case AuthEnableRequest enabling -> changes.enable(enabling);
      case AuthDisableRequest _ -> before.enabled() ? changes.disable() : before;
      case AuthUserAddRequest user -> changes.add(user);
      case AuthUserDeleteRequest user -> changes.delete(user);
      case AuthUserChangePasswordRequest password -> changes.change(password);
      case AuthUserGrantRoleRequest grant -> changes.grant(grant);
      case AuthUserRevokeRoleRequest revocation -> changes.revoke(revocation);
      case AuthRoleAddRequest role -> changes.add(role);
      case AuthRoleDeleteRequest role -> changes.delete(role);
      case AuthRoleGrantPermissionRequest grant -> changes.grant(grant);
      case AuthRoleRevokePermissionRequest revocation -> changes.revoke(revocation);
      default -> throw new EtcdFailure(Reason.MALFORMED);
    };
  }

  private Accounts result() throws EtcdFailure {
    return before.next(users, roles);
  }

  private Accounts disable() {
    return new Accounts(false, before.revision() + 1, before.tokenKey(), users, roles);
  }

  /** Requires a root user with the root role, as only an administrator can disable auth again. */
  private Accounts enable(AuthEnableRequest request) throws EtcdFailure {
    if (before.enabled()) {
      return before;
    }
    User root = users.get(Accounts.ROOT);
    if (root == null) {
      throw new EtcdFailure(Reason.ROOT_USER_MISSING);
    }
    if (!root.roles().contains(Accounts.ROOT)) {
      throw new EtcdFailure(Reason.ROOT_ROLE_MISSING);
    }
    return new Accounts(true, before.revision(), request.getTokenKey(), users, roles);
  }

  private Accounts add(AuthUserAddRequest request) throws EtcdFailure {
    if (request.getName().isEmpty()) {
      throw new EtcdFailure(Reason.USER_EMPTY);
    }
    if (users.containsKey(request.getName())) {
      throw new EtcdFailure(Reason.USER_EXISTS);
    }
    Optional<String> hash =
        request.getOptions().getNoPassword()
            ? Optional.empty()
            : Optional.of(request.getHashedPassword());
    users.put(request.getName(), new User(hash, new TreeSet<>(), before.revision() + 1));
    return result();
  }

  private User user(String name) throws EtcdFailure {
    User user = users.get(name);
    if (user == null) {
      throw new EtcdFailure(Reason.USER_NOT_FOUND);
    }
    return user;
  }

  private List<Permission> role(String name) throws EtcdFailure {
    List<Permission> permissions = roles.get(name);
    if (permissions == null) {
      throw new EtcdFailure(Reason.ROLE_NOT_FOUND);
    }
    return permissions;
  }

  /** Refuses to remove root while auth is enabled, because no administrator might be left. */
  private void requireNotRoot(String name) throws EtcdFailure {
    if (before.enabled() && name.equals(Accounts.ROOT)) {
      throw new EtcdFailure(Reason.INVALID_AUTH_MANAGEMENT);
    }
  }

  private Accounts delete(AuthUserDeleteRequest request) throws EtcdFailure {
    requireNotRoot(request.getName());
    var _ = user(request.getName());
    users.remove(request.getName());
    return result();
  }

  private Accounts change(AuthUserChangePasswordRequest request) throws EtcdFailure {
    User user = user(request.getName());
    Optional<String> hash = user.passwordHash().map(_ -> request.getHashedPassword());
    users.put(request.getName(), new User(hash, user.roles(), before.revision() + 1, user.owner()));
    return result();
  }

  private Accounts grant(AuthUserGrantRoleRequest request) throws EtcdFailure {
    User user = user(request.getUser());
    if (!request.getRole().equals(Accounts.ROOT)) {
      var _ = role(request.getRole());
    }
    SortedSet<String> granted = new TreeSet<>(user.roles());
    if (!granted.add(request.getRole())) {
      return before;
    }
    users.put(request.getUser(), user.withRoles(granted));
    return result();
  }

  private Accounts revoke(AuthUserRevokeRoleRequest request) throws EtcdFailure {
    if (request.getName().equals(Accounts.ROOT)) {
      requireNotRoot(request.getRole());
    }
    User user = user(request.getName());
    SortedSet<String> left = new TreeSet<>(user.roles());
    if (!left.remove(request.getRole())) {
      throw new EtcdFailure(Reason.ROLE_NOT_GRANTED);
    }
    users.put(request.getName(), user.withRoles(left));
    return result();
  }

  private Accounts add(AuthRoleAddRequest request) throws EtcdFailure {
    if (request.getName().isEmpty()) {
      throw new EtcdFailure(Reason.ROLE_EMPTY);
    }
    if (roles.putIfAbsent(request.getName(), List.of()) != null) {
      throw new EtcdFailure(Reason.ROLE_EXISTS);
    }
    return result();
  }

  private Accounts delete(AuthRoleDeleteRequest request) throws EtcdFailure {
    requireNotRoot(request.getRole());
    var _ = role(request.getRole());
    roles.remove(request.getRole());
    users.replaceAll((_, user) -> {
      SortedSet<String> left = new TreeSet<>(user.roles());
      return left.remove(request.getRole()) ? user.withRoles(left) : user;
    });
    return result();
  }

  private Accounts grant(AuthRoleGrantPermissionRequest request) throws EtcdFailure {
    if (!request.hasPerm() || request.getPerm().getPermType() == Permission.Type.UNRECOGNIZED) {
      throw new EtcdFailure(Reason.PERMISSION_NOT_GIVEN);
    }
    Permission permission = request.getPerm();
    List<Permission> permissions = new ArrayList<>(role(request.getName()));
    permissions.removeIf(it -> isOf(it, permission.getKey(), permission.getRangeEnd()));
    permissions.add(permission);
    permissions.sort(
        Comparator.comparing(Permission::getKey, ORDER)
            .thenComparing(Permission::getRangeEnd, ORDER));
    roles.put(request.getName(), List.copyOf(permissions));
    return result();
  }

  private static boolean isOf(Permission permission, ByteString key, ByteString end) {
    return permission.getKey().equals(key) && permission.getRangeEnd().equals(end);
  }

  private Accounts revoke(AuthRoleRevokePermissionRequest request) throws EtcdFailure {
    List<Permission> left = new ArrayList<>(role(request.getRole()));
    if (!left.removeIf(it -> isOf(it, request.getKey(), request.getRangeEnd()))) {
      throw new EtcdFailure(Reason.PERMISSION_NOT_GRANTED);
    }
    roles.put(request.getRole(), List.copyOf(left));
    return result();
  }
}
