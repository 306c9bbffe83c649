package sys.storage.raft.node.state.auth;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;
import sys.storage.raft.node.state.command.Caller;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.state.command.EtcdFailure.Reason;

/**
 * Hashes and checks passwords with bcrypt. One hash takes about 50 ms of CPU time, which slows down
 * password guessing. Only one is computed at a time, so that clients cannot use up the member's
 * CPU.
 */
public final class Passwords {

  /** The bcrypt cost, which is the base-2 logarithm of the work. etcd uses the same cost. */
  private static final int COST = 10;

  private static final int SALT_BYTES = 16;
  private static final int KEY_BYTES = 32;

  /** Bcrypt ignores any further bytes of a password. */
  private static final int MAX_BYTES = 72;

  private final SecureRandom random = new SecureRandom();
  private final Semaphore turn = new Semaphore(1, true);

  private final HashFunction fingerprints = Hashing.hmacSha256(randomBytes(KEY_BYTES));

  /**
   * The fingerprint of the password that matched each hash. etcd's clients log in again for each
   * stream, and HTTP clients send their password with each request.
   */
  private final Cache<String, HashCode> verified =
      CacheBuilder.newBuilder()
          .maximumSize(10_000)
          .expireAfterAccess(Duration.ofMinutes(5))
          .build();

  private byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }

  private static String hash(byte[] salt, String password) {
    return OpenBSDBCrypt.generate(password.toCharArray(), salt, COST);
  }

  /**
   * Hashes a password with a new salt.
   *
   * @throws EtcdFailure if the password is longer than the 72 bytes that bcrypt uses
   */
  public String hash(String password) throws EtcdFailure {
    if (password.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
      throw new EtcdFailure(Reason.PASSWORD_TOO_LONG);
    }
    byte[] salt = randomBytes(SALT_BYTES);
    turn.acquireUninterruptibly();
    try {
      return hash(salt, password);
    } finally {
      turn.release();
    }
  }

  /**
   * Checks a user's password, and returns the authenticated caller.
   *
   * @throws EtcdFailure if authentication is disabled, the user does not exist or has no password,
   *     or the password is wrong
   */
  public Caller check(Accounts accounts, String name, String password) throws EtcdFailure {
    if (!accounts.enabled()) {
      throw new EtcdFailure(Reason.AUTH_NOT_ENABLED);
    }
    Optional<String> hash = hashOf(accounts, name);
    // A known password also waits for its turn, so that a quick answer cannot confirm a guess.
    turn.acquireUninterruptibly();
    try {
      if (recall(accounts, name, password).isEmpty()) {
        if (!isRight(password, hash)) {
          throw new EtcdFailure(Reason.AUTH_FAILED);
        }
        verified.put(hash.orElseThrow(), fingerprint(password));
      }
    } finally {
      turn.release();
    }
    return accounts.caller(name);
  }

  /** Returns the caller if {@link #check} has recently accepted this password. Never blocks. */
  public Optional<Caller> recall(Accounts accounts, String name, String password) {
    return hashOf(accounts, name)
        .map(verified::getIfPresent)
        .filter(fingerprint(password)::equals)
        .map(_ -> accounts.caller(name));
  }

  private static Optional<String> hashOf(Accounts accounts, String name) {
    return Optional.ofNullable(accounts.users().get(name)).flatMap(User::passwordHash);
  }

  private HashCode fingerprint(String password) {
    return fingerprints.hashString(password, StandardCharsets.UTF_8);
  }

  private static boolean isRight(String password, Optional<String> hash) {
    if (hash.isEmpty()) {
      // Hashes anyway, so that the response time does not reveal which users exist.
      return hash(new byte[SALT_BYTES], "").isEmpty();
    }
    return password.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES
        && OpenBSDBCrypt.checkPassword(hash.get(), password.toCharArray());
  }
}
