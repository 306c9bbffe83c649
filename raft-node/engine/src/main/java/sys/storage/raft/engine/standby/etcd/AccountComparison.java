package sys.storage.raft.engine.standby.etcd;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.auth.User;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.etcd.api.Permission;

/**
 * Compares the cluster's users and roles with those of an etcd. etcd's API does not reveal password
 * hashes, so only the revision of the accounts can show that a password has changed.
 */
final class AccountComparison {
  private AccountComparison() {}

  /** Whether the copy has etcd's accounts. One call is usually enough to tell. */
  static boolean areSame(ReadableState state, EtcdClient etcd)
      throws IOException, InterruptedException {
    EtcdClient.AuthState theirs = etcd.authState();
    Accounts ours = state.rights().accounts();
    // Without users there is no password to miss, and etcd may not have stored its revision yet.
    return theirs.revision().equals(OptionalLong.of(ours.revision()))
        ? theirs.enabled() == ours.enabled()
        : (theirs.revision().isEmpty() || ours.users().isEmpty())
            && differences(state, etcd).isEmpty();
  }

  /** Returns the first differences between an etcd and its copy; none if they are equal. */
  static List<String> differences(ReadableState state, EtcdClient etcd)
      throws IOException, InterruptedException {
    return differences(state, etcd, true);
  }

  /**
   * @param isCopy whether the accounts came from this etcd, and must therefore have its revision
   */
  static List<String> differences(ReadableState state, EtcdClient etcd, boolean isCopy)
      throws IOException, InterruptedException {
    EtcdClient.Users theirs = etcd.users();
    EtcdClient.AuthState auth = etcd.authState();
    Accounts ours = state.rights().accounts();
    var found = new Differences();
    if (ours.enabled() != auth.enabled()) {
      found.add("authentication is enabled only in " + (auth.enabled() ? "etcd" : "the cluster"));
    }
    compare(
        "user", "roles", Maps.transformValues(ours.users(), User::roles), theirs.users(), found);
    compare("role", "permissions", permissions(ours.roles()), permissions(theirs.roles()), found);
    long revision = auth.revision().orElse(ours.revision());
    if (isCopy
        && found.lines().isEmpty()
        && !ours.users().isEmpty()
        && revision != ours.revision()) {
      found.add(
          "a password may differ: the list of users "
              + Differences.unequal("revision", ours.revision(), revision));
    }
    return found.lines();
  }

  /** The role root may do everything, and etcd reports that instead of its stored permissions. */
  private static Map<String, Set<Permission>> permissions(Map<String, List<Permission>> roles) {
    var sets = new HashMap<String, Set<Permission>>();
    roles.forEach((role, granted) ->
        sets.put(role, role.equals(Accounts.ROOT) ? Set.of() : Set.copyOf(granted)));
    return sets;
  }

  private static void compare(
      String kind, String contents, Map<String, ?> ours, Map<String, ?> theirs, Differences found) {
    var names = new TreeSet<>(ours.keySet());
    names.addAll(theirs.keySet());
    for (String name : names) {
      if (!Objects.equals(ours.get(name), theirs.get(name))) {
        String how =
            ours.containsKey(name) && theirs.containsKey(name)
                ? "has other %s in etcd".formatted(contents)
                : Differences.onlyIn(theirs.containsKey(name));
        found.add(kind + " " + Differences.quoted(name) + " " + how);
      }
    }
  }
}
