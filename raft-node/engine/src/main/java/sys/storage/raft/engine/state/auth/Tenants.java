package sys.storage.raft.engine.state.auth;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.keyspace.quota.Quota;
import sys.storage.raft.etcd.api.DeclareUserRequest;
import sys.storage.raft.etcd.api.Permission;
import sys.storage.raft.etcd.api.RemoveUserRequest;
import sys.storage.raft.etcd.api.SetQuotaRequest;

/**
 * The users and the quotas, with the commands that declare them. Each command is one step, so a
 * user never passes through a state with fewer permissions, which would end its watches.
 *
 * @param quotas sorted by prefix
 */
public record Tenants(Accounts accounts, List<Quota> quotas) {
  /** Each declared user has one role, whose name is this prefix and the user's name. */
  private static final String ROLE = "raftuser:";

  private static final int MAX_QUOTAS = 4096;
  private static final int MAX_NAME_LENGTH = 512;

  /** Sets or removes a quota. One that belongs to a user stays that user's. */
  public Tenants after(SetQuotaRequest request) throws EtcdFailure {
    SortedMap<Key, Quota> changed = quotasWithout(_ -> false);
    Quota old = changed.remove(prefixOf(request));
    add(request, old == null ? "" : old.user(), old == null ? "" : old.owner(), changed);
    return new Tenants(accounts, List.copyOf(changed.values()));
  }

  /** Takes a user over from any earlier owner, because a restored cluster has the original's. */
  public Tenants after(DeclareUserRequest request) throws EtcdFailure {
    String name = request.getName();
    checkNames(name, request.getOwner());
    Optional<User> old = Optional.ofNullable(accounts.users().get(name));
    if (old.filter(it -> it.owner().isEmpty()).isPresent()) {
      throw invalid(
          "the user %s exists, and no RaftUser has created it: choose another name, or run etcdctl user delete %s"
              .formatted(name, name));
    }
    SortedMap<Key, Quota> changed = quotasWithout(it -> it.user().equals(name));
    for (SetQuotaRequest quota : request.getQuotasList()) {
      add(quota, name, request.getOwner(), changed);
    }
    Optional<String> hash =
        request.hasPasswordHash()
            ? Optional.of(request.getPasswordHash()).filter(it -> !it.isEmpty())
            : old.flatMap(User::passwordHash);
    long since =
        old.filter(it -> it.passwordHash().equals(hash))
            .map(User::since)
            .orElse(accounts.revision() + 1);
    var users = new TreeMap<>(accounts.users());
    var roles = new TreeMap<>(accounts.roles());
    users.put(name, new User(hash, new TreeSet<>(Set.of(ROLE + name)), since, request.getOwner()));
    roles.put(ROLE + name, request.getPermissionsList());
    return with(users, roles, changed);
  }

  /**
   * Returns a declaration without the quotas that would make it fail.
   *
   * @param refusals is told why each of them is left out
   */
  public DeclareUserRequest withoutRefusedQuotas(
      DeclareUserRequest request, Consumer<String> refusals) {
    DeclareUserRequest.Builder accepted = request.toBuilder().clearQuotas();
    SortedMap<Key, Quota> changed = quotasWithout(it -> it.user().equals(request.getName()));
    for (SetQuotaRequest quota : request.getQuotasList()) {
      try {
        add(quota, request.getName(), request.getOwner(), changed);
        accepted.addQuotas(quota);
      } catch (EtcdFailure refused) {
        refusals.accept(refused.detail());
      }
    }
    return accepted.build();
  }

  public Tenants after(RemoveUserRequest request) throws EtcdFailure {
    String name = request.getName();
    checkNames(name, request.getOwner());
    var users = new TreeMap<>(accounts.users());
    var roles = new TreeMap<>(accounts.roles());
    User old = users.get(name);
    if (old != null && old.owner().equals(request.getOwner())) {
      users.remove(name);
    }
    if (users.values().stream().noneMatch(it -> it.roles().contains(ROLE + name))) {
      roles.remove(ROLE + name);
    }
    return with(
        users,
        roles,
        quotasWithout(it -> it.user().equals(name) && it.owner().equals(request.getOwner())));
  }

  /** Returns the owner of each declared user, also of one of which only a quota is left. */
  public SortedMap<String, String> owners() {
    var owners = new TreeMap<String, String>();
    accounts.users().forEach((name, user) -> owners.put(name, user.owner()));
    quotas.forEach(quota -> owners.put(quota.user(), quota.owner()));
    owners.values().removeIf(String::isEmpty);
    return owners;
  }

  private Tenants with(
      SortedMap<String, User> users,
      SortedMap<String, List<Permission>> roles,
      SortedMap<Key, Quota> changed)
      throws EtcdFailure {
    Accounts next = accounts;
    if (!users.equals(accounts.users()) || !roles.equals(accounts.roles())) {
      next = accounts.next(users, roles);
    }
    return new Tenants(next, List.copyOf(changed.values()));
  }

  private SortedMap<Key, Quota> quotasWithout(Predicate<Quota> dropped) {
    var kept = new TreeMap<Key, Quota>();
    quotas.stream().filter(dropped.negate()).forEach(it -> kept.put(it.prefix(), it));
    return kept;
  }

  private static void add(
      SetQuotaRequest request, String user, String owner, SortedMap<Key, Quota> quotas)
      throws EtcdFailure {
    if (request.getMaxKeys() < 0 || request.getMaxBytes() < 0) {
      throw invalid("a limit cannot be negative");
    }
    if (request.getMaxKeys() == 0 && request.getMaxBytes() == 0) {
      return;
    }
    Key prefix = prefixOf(request);
    Quota other = quotas.get(prefix);
    if (other != null) {
      throw invalid(
          "the prefix '%s' already has a quota from %s: remove one of the two"
              .formatted(
                  other.prefixText(),
                  other.user().isEmpty() ? "raft-node quota" : "the user " + other.user()));
    }
    if (quotas.size() >= MAX_QUOTAS) {
      throw invalid("a cluster has at most " + MAX_QUOTAS + " quotas");
    }
    quotas.put(prefix, new Quota(prefix, request.getMaxKeys(), request.getMaxBytes(), user, owner));
  }

  private static Key prefixOf(SetQuotaRequest request) throws EtcdFailure {
    if (request.getPrefix().isEmpty() || request.getPrefix().size() > Quota.MAX_PREFIX_BYTES) {
      throw invalid("the prefix of a quota has 1 to " + Quota.MAX_PREFIX_BYTES + " bytes");
    }
    return Key.of(request.getPrefix().toByteArray());
  }

  private static void checkNames(String user, String owner) throws EtcdFailure {
    if (user.equals(Accounts.ROOT)) {
      throw invalid("root cannot be declared: choose another name");
    }
    if (Stream.of(user, owner).anyMatch(it -> it.isEmpty() || it.length() > MAX_NAME_LENGTH)) {
      throw invalid("a name and an owner have 1 to " + MAX_NAME_LENGTH + " characters");
    }
  }

  private static EtcdFailure invalid(String why) {
    return new EtcdFailure(EtcdFailure.Reason.INVALID_DECLARATION, why);
  }
}
