package sys.storage.raft.engine.state.auth;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A user account.
 *
 * @param passwordHash the bcrypt hash; empty for a user who authenticates only by certificate
 * @param roles the names of the user's roles
 * @param since the revision of {@link Accounts} at which the user was created or the password was
 *     last changed. Any authentication from before that revision is invalid
 * @param owner who has declared the user; empty if it was created through the etcd API
 */
public record User(
    Optional<String> passwordHash, SortedSet<String> roles, long since, String owner) {

  public User(Optional<String> passwordHash, SortedSet<String> roles, long since) {
    this(passwordHash, roles, since, "");
  }

  public User {
    roles = Collections.unmodifiableSortedSet(new TreeSet<>(roles));
  }

  User withRoles(SortedSet<String> changed) {
    return new User(passwordHash, changed, since, owner);
  }
}
