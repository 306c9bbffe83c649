package sys.storage.raft.node.state.auth;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;
import sys.storage.raft.node.state.command.Caller;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.state.command.EtcdFailure.Reason;

/**
 * Hashes and checks passwords with bcrypt. Each call takes about 50 ms of CPU time, which slows
 * down password guessing. Only one call runs at a time, so that clients cannot use up the member's
 * CPU. The methods block.
 */
public final class Passwords {

  /** The bcrypt cost, which is the base-2 logarithm of the work. etcd uses the same cost. */
  private static final int COST = 10;

  private static final int SALT_BYTES = 16;

  /** Bcrypt ignores any further bytes of a password. */
  private static final int MAX_BYTES = 72;

  private final SecureRandom random = new SecureRandom();
  private final Semaphore turn = new Semaphore(1, true);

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
    byte[] salt = new byte[SALT_BYTES];
    random.nextBytes(salt);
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
    Optional<String> hash =
        Optional.ofNullable(accounts.users().get(name)).flatMap(User::passwordHash);
    turn.acquireUninterruptibly();
    try {
      if (!isRight(password, hash)) {
        throw new EtcdFailure(Reason.AUTH_FAILED);
      }
    } finally {
      turn.release();
    }
    return accounts.caller(name);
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
