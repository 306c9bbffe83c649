package sys.storage.raft.node.state.auth;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.function.LongSupplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import sys.storage.raft.node.state.command.Caller;

/**
 * Issues and checks authentication tokens. A client gets a token in exchange for its password, and
 * presents the token with each call.
 *
 * <p>All members have the signing key, so any member can check a token, and a token survives leader
 * changes and restarts. A token becomes invalid when the user's password changes. As in etcd, each
 * use renews the token's full lifetime on the member that received the call. Thread-safe.
 */
public final class Tokens {

  /**
   * How long a token stays valid without being used. This must exceed the clock skew between
   * members, but is kept short because a client may leak its token.
   */
  static final Duration LIFETIME = Duration.ofHours(1);

  private static final String HASH = "HmacSHA256";
  private static final int HASH_BYTES = 32;
  private static final int HEAD_BYTES = 2 * Long.BYTES;
  private static final int MAX_IN_USE = 10_000;

  /**
   * A token younger than this is not cached, because its signed expiry time suffices. Caching such
   * tokens would fill the cache with single-use ones, since a member creates a new token for each
   * call that it forwards.
   */
  private static final Duration FRESH = Duration.ofMinutes(1);

  private final LongSupplier clock;
  private final Cache<String, Used> inUse;

  /** A cached token's caller, and the key with which the token was signed. */
  private record Used(ByteString key, Caller caller) {}

  /** The signed contents of a token. */
  private record Signed(long expiresMillis, Caller caller) {}

  /** Uses the system clock. */
  public Tokens() {
    this(System::currentTimeMillis);
  }

  /**
   * Uses the given clock.
   *
   * @param clock the time in milliseconds, on which the members must roughly agree
   */
  Tokens(LongSupplier clock) {
    this.clock = clock;
    this.inUse =
        CacheBuilder.newBuilder()
            .maximumSize(MAX_IN_USE)
            .expireAfterAccess(LIFETIME)
            .ticker(
                new Ticker() {
                  @Override
                  public long read() {
                    return Duration.ofMillis(clock.getAsLong()).toNanos();
                  }
                })
            .build();
  }

  /** Signs a token for an authenticated caller. */
  public String sign(Accounts accounts, Caller caller) {
    byte[] user = caller.user().getBytes(StandardCharsets.UTF_8);
    byte[] content =
        ByteBuffer.allocate(HEAD_BYTES + user.length)
            .putLong(clock.getAsLong() + LIFETIME.toMillis())
            .putLong(caller.since())
            .put(user)
            .array();
    byte[] signed =
        ByteBuffer.allocate(content.length + HASH_BYTES)
            .put(content)
            .put(hash(accounts, content))
            .array();
    return Base64.getUrlEncoder().withoutPadding().encodeToString(signed);
  }

  /**
   * Returns the caller that a token identifies. Returns empty if the token was not signed with the
   * current key or has expired, or if the user has since changed the password or been deleted.
   *
   * @param inHand whether the token was already accepted for the same call or stream. The token
   *     does not expire in that case
   */
  public Optional<Caller> check(Accounts accounts, String token, boolean inHand) {
    Used known = inUse.getIfPresent(token);
    if (known == null || !known.key().equals(accounts.tokenKey())) {
      Optional<Signed> signed = read(accounts, token);
      if (signed.isEmpty()) {
        return Optional.empty();
      }
      long leftMillis = signed.get().expiresMillis() - clock.getAsLong();
      if (leftMillis < 0 && !inHand) {
        return Optional.empty();
      }
      known = new Used(accounts.tokenKey(), signed.get().caller());
      if (leftMillis < LIFETIME.minus(FRESH).toMillis()) {
        inUse.put(token, known);
      }
    }
    return Optional.of(known.caller())
        .filter(caller -> caller.equals(accounts.caller(caller.user())));
  }

  private static Optional<Signed> read(Accounts accounts, String token) {
    ByteBuffer signed;
    try {
      signed = ByteBuffer.wrap(Base64.getUrlDecoder().decode(token));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
    if (signed.remaining() < HEAD_BYTES + HASH_BYTES || accounts.tokenKey().isEmpty()) {
      return Optional.empty();
    }
    byte[] content = new byte[signed.remaining() - HASH_BYTES];
    byte[] hash = new byte[HASH_BYTES];
    signed.get(content).get(hash);
    if (!MessageDigest.isEqual(hash, hash(accounts, content))) {
      return Optional.empty();
    }
    ByteBuffer parts = ByteBuffer.wrap(content);
    long expiresMillis = parts.getLong();
    long since = parts.getLong();
    String user = ByteString.copyFrom(parts).toStringUtf8();
    return Optional.of(new Signed(expiresMillis, new Caller(user, since)));
  }

  private static byte[] hash(Accounts accounts, byte[] content) {
    try {
      Mac mac = Mac.getInstance(HASH);
      mac.init(new SecretKeySpec(accounts.tokenKey().toByteArray(), HASH));
      return mac.doFinal(content);
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
