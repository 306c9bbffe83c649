package sys.storage.raft.server.clients.login;

import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Remembers what bcrypt said about recent passwords, as keyed hashes. etcd's clients log in again
 * for each stream, and HTTP clients send their password with each request. Thread-safe.
 *
 * <p>A guesser could use such a cache to test passwords without waiting for bcrypt: no quick answer
 * would mean a wrong guess. A new guess therefore removes the entries that it was compared with. A
 * right password has separate entries for its connection, for its address and for all clients, so a
 * guess leaves the entries of other connections and addresses in place.
 */
final class PasswordCache {

  private static final int KEY_BYTES = 32;
  private static final Duration LIFETIME = Duration.ofMinutes(5);

  enum Verdict {
    RIGHT,
    WRONG,
    UNKNOWN
  }

  /**
   * One login.
   *
   * @param hash the account's password hash. A password change thus outdates all entries
   */
  record Attempt(InetSocketAddress client, String hash, HashCode fingerprint) {

    /** The narrowest scope is first. */
    private List<Scope> scopes() {
      return List.of(
          new Connection(hash, client), new Address(hash, client.getAddress()), new Anyone(hash));
    }
  }

  private sealed interface Scope {}

  private record Connection(String hash, InetSocketAddress client) implements Scope {}

  private record Address(String hash, InetAddress client) implements Scope {}

  private record Anyone(String hash) implements Scope {}

  private record Mismatch(String hash, HashCode fingerprint) {}

  /** The first login creates the function, so that a store without users starts sooner. */
  private final Supplier<HashFunction> fingerprints = Suppliers.memoize(PasswordCache::keyedHash);

  private final Cache<Scope, HashCode> right =
      CacheBuilder.newBuilder().maximumSize(10_000).expireAfterAccess(LIFETIME).build();

  /** An application with an old password repeats it, and learns nothing from a quick refusal. */
  private final Cache<Mismatch, Boolean> wrong =
      CacheBuilder.newBuilder().maximumSize(1_000).expireAfterAccess(LIFETIME).build();

  private static HashFunction keyedHash() {
    byte[] key = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(key);
    return Hashing.hmacSha256(key);
  }

  Attempt attempt(InetSocketAddress client, String hash, String name, String password) {
    String login = name.length() + ":" + name + password;
    return new Attempt(client, hash, fingerprints.get().hashString(login, StandardCharsets.UTF_8));
  }

  Verdict lookUp(Attempt attempt) {
    if (wrong.getIfPresent(new Mismatch(attempt.hash(), attempt.fingerprint())) != null) {
      return Verdict.WRONG;
    }
    List<Scope> scopes = attempt.scopes();
    for (int i = 0; i < scopes.size(); i++) {
      if (attempt.fingerprint().equals(right.getIfPresent(scopes.get(i)))) {
        scopes.subList(0, i).forEach(narrower -> right.put(narrower, attempt.fingerprint()));
        return Verdict.RIGHT;
      }
    }
    right.invalidateAll(scopes);
    return Verdict.UNKNOWN;
  }

  void remember(Attempt attempt, boolean matches) {
    if (matches) {
      attempt.scopes().forEach(scope -> right.put(scope, attempt.fingerprint()));
    } else {
      wrong.put(new Mismatch(attempt.hash(), attempt.fingerprint()), true);
    }
  }
}
