package sys.storage.raft.engine.state.auth;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.BaseEncoding;
import java.security.SecureRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.EtcdFailure.Reason;

/** The bcrypt hashes that accounts store. Computing one takes 50 to 100 ms of CPU time. */
public final class PasswordHashes {

  /** A hash that no password matches. It is well-formed, so earlier releases can check it too. */
  public static final String LOCKED = "$2a$10$" + ".".repeat(53);

  /** The bcrypt cost, which is the base-2 logarithm of the work. etcd uses the same cost. */
  private static final int COST = 10;

  /** One check at this cost delays all other logins by about a second. */
  private static final int MAX_COST = 14;

  private static final int SALT_BYTES = 16;

  /** Bcrypt ignores any further bytes of a password. */
  private static final int MAX_BYTES = 72;

  /** Like etcd, this class ignores text after a hash, such as a line break. */
  private static final Pattern FORMAT =
      Pattern.compile("\\$2[abxy]?\\$(?<cost>0[4-9]|[12]\\d|3[01])\\$[./A-Za-z0-9]{53}");

  private static final SecureRandom RANDOM = new SecureRandom();

  private PasswordHashes() {}

  /** Refuses a new password of which bcrypt would ignore a part. */
  public static void checkLength(String password) throws EtcdFailure {
    if (password.getBytes(UTF_8).length > MAX_BYTES) {
      throw new EtcdFailure(Reason.PASSWORD_TOO_LONG);
    }
  }

  /** Hashes a password with a new salt. */
  public static String of(String password) {
    byte[] salt = new byte[SALT_BYTES];
    RANDOM.nextBytes(salt);
    return OpenBSDBCrypt.generate(password.getBytes(UTF_8), salt, COST);
  }

  /**
   * Checks a password. An account from etcd may have a malformed hash, which matches nothing.
   *
   * <p>An empty password never matches, because an account that was added without one has the hash
   * of the empty text. Bcrypt cannot tell that text from a run of zero bytes.
   */
  public static boolean matches(String hash, String password) {
    Matcher found = FORMAT.matcher(hash);
    boolean empty = password.isEmpty() || password.charAt(0) == 0;
    return OpenBSDBCrypt.checkPassword(
        found.lookingAt() && !empty ? found.group() : LOCKED, password.getBytes(UTF_8));
  }

  /** Whether a text is a hash that {@link #of} or {@link #fromBase64} could have returned. */
  public static boolean isWellFormed(String hash) {
    Matcher found = FORMAT.matcher(hash);
    return found.matches() && Integer.parseInt(found.group("cost")) <= MAX_COST;
  }

  /**
   * Reads the field {@code hashedPassword} of the etcd API.
   *
   * @return {@link #LOCKED} if the field is empty or encodes no bcrypt hash
   * @throws EtcdFailure if the field is not padded Base64, or if the cost is too high
   */
  public static String fromBase64(String field) throws EtcdFailure {
    String encoded = field.replace("\r", "").replace("\n", "");
    if (encoded.length() % 4 != 0 || !BaseEncoding.base64().canDecode(encoded)) {
      throw new EtcdFailure(Reason.INVALID_PASSWORD_HASH);
    }
    Matcher found = FORMAT.matcher(new String(BaseEncoding.base64().decode(encoded), ISO_8859_1));
    if (!found.lookingAt()) {
      return LOCKED;
    }
    if (!isWellFormed(found.group())) {
      throw new EtcdFailure(Reason.INVALID_PASSWORD_HASH);
    }
    return found.group();
  }
}
