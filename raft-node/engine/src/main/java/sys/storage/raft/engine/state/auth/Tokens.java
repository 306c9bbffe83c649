package sys.storage.raft.engine.state.auth;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import sys.storage.raft.engine.state.command.Caller;

/**
 * Issues and checks authentication tokens. A client gets a token in exchange for its password, and
 * presents the token with each call.
 *
 * <p>All members have the signing key, so any member can check a token, and a token survives leader
 * changes and restarts. A token becomes invalid when the user's password changes. As in etcd, each
 * use renews the token's full lifetime on the member that received the call. The other members
 * learn of that through {@link #uses}. Thread-safe.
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
  private static final int DIGEST_DIGITS = 24;
  private static final int MAX_IN_USE = 10_000;
  private static final int MAX_VERIFIED = 256;

  /**
   * A token younger than this is not recorded as in use, because its signed expiry time suffices.
   * Such tokens would fill the cache with single-use ones, since a member creates a new token for
   * each call that it forwards.
   */
  private static final Duration FRESH = Duration.ofMinutes(1);

  private final Supplier<ByteString> secret;
  private final LongSupplier clock;
  private final Cache<String, Used> inUse =
      CacheBuilder.newBuilder().maximumSize(MAX_IN_USE).build();

  /** The uses that other members have reported, in the form of {@link #uses}. */
  private volatile Map<String, Long> reported = Map.of();

  /** The fresh tokens whose signatures were checked last. Checking costs more than a small read. */
  private final Cache<String, Verified> verified =
      CacheBuilder.newBuilder().maximumSize(MAX_VERIFIED).build();

  private record Verified(ByteString key, Signed content) {}

  /** A cached token's caller, the key with which it was signed, and its last use here. */
  private record Used(ByteString key, Caller caller, AtomicLong lastMillis) {}

  /** The signed contents of a token. */
  private record Signed(long expiresMillis, Caller caller) {}

  /**
   * @param secret supplies the part of the key that no backup contains; empty below the feature
   *     level that introduces it
   * @param clock the time in milliseconds, on which the members must roughly agree
   */
  public Tokens(Supplier<ByteString> secret, LongSupplier clock) {
    this.secret = secret;
    this.clock = clock;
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
            .put(hash(key(accounts), content))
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
    ByteString key = key(accounts);
    long now = clock.getAsLong();
    Used known = inUse.getIfPresent(token);
    if (known != null && known.key().equals(key) && isRecent(known.lastMillis().get(), now)) {
      known.lastMillis().lazySet(now);
    } else {
      Optional<Signed> signed =
          accounts.tokenKey().isEmpty() ? Optional.empty() : verify(key, token);
      if (signed.isEmpty()) {
        return Optional.empty();
      }
      long leftMillis = signed.get().expiresMillis() - now;
      if (leftMillis < 0 && !inHand && !wasUsedElsewhere(token, now)) {
        return Optional.empty();
      }
      known = new Used(key, signed.get().caller(), new AtomicLong(now));
      if (leftMillis < LIFETIME.minus(FRESH).toMillis()) {
        inUse.put(token, known);
      }
    }
    return Optional.of(known.caller())
        .filter(caller -> caller.equals(accounts.caller(caller.user())));
  }

  private static boolean isRecent(long useMillis, long now) {
    return now - useMillis <= LIFETIME.toMillis();
  }

  private boolean wasUsedElsewhere(String token, long now) {
    Long use = reported.get(digest(token));
    return use != null && isRecent(use, now);
  }

  /**
   * Returns when each token was last used on any member, in milliseconds. The keys are digests,
   * with which nobody can log in. Reported uses are passed on, so that they survive a rolling
   * restart.
   */
  public Map<String, Long> uses() {
    var own = new HashMap<String, Long>();
    inUse.asMap().forEach((token, used) -> own.put(digest(token), used.lastMillis().get()));
    return withReported(own);
  }

  /** Takes note of another member's {@link #uses}. */
  public synchronized void learn(Map<String, Long> uses) {
    reported = withReported(uses);
  }

  private Map<String, Long> withReported(Map<String, Long> uses) {
    long now = clock.getAsLong();
    var all = new HashMap<>(reported);
    uses.forEach((digest, use) -> {
      // A use in the future comes from a wrong clock, and would keep its token alive too long.
      if (use <= now + FRESH.toMillis()) {
        all.merge(digest, use, Math::max);
      }
    });
    return all.entrySet().stream()
        .filter(use -> isRecent(use.getValue(), now))
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .limit(MAX_IN_USE)
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private static String digest(String token) {
    return Hashing.sha256()
        .hashString(token, StandardCharsets.UTF_8)
        .toString()
        .substring(0, DIGEST_DIGITS);
  }

  private ByteString key(Accounts accounts) {
    return secret.get().concat(accounts.tokenKey());
  }

  private Optional<Signed> verify(ByteString key, String token) {
    Verified known = verified.getIfPresent(token);
    if (known != null && known.key().equals(key)) {
      return Optional.of(known.content());
    }
    Optional<Signed> signed = read(key, token);
    signed.ifPresent(content -> verified.put(token, new Verified(key, content)));
    return signed;
  }

  private static Optional<Signed> read(ByteString key, String token) {
    ByteBuffer signed;
    try {
      signed = ByteBuffer.wrap(Base64.getUrlDecoder().decode(token));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
    if (signed.remaining() < HEAD_BYTES + HASH_BYTES) {
      return Optional.empty();
    }
    byte[] content = new byte[signed.remaining() - HASH_BYTES];
    byte[] hash = new byte[HASH_BYTES];
    signed.get(content).get(hash);
    if (!MessageDigest.isEqual(hash, hash(key, content))) {
      return Optional.empty();
    }
    ByteBuffer parts = ByteBuffer.wrap(content);
    long expiresMillis = parts.getLong();
    long since = parts.getLong();
    String user = ByteString.copyFrom(parts).toStringUtf8();
    return Optional.of(new Signed(expiresMillis, new Caller(user, since)));
  }

  private static byte[] hash(ByteString key, byte[] content) {
    try {
      Mac mac = Mac.getInstance(HASH);
      mac.init(new SecretKeySpec(key.toByteArray(), HASH));
      return mac.doFinal(content);
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
