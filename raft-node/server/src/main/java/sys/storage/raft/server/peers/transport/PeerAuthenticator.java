package sys.storage.raft.server.peers.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.hash.Hashing;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.server.clients.entrance.Guesses;

/**
 * Lets both ends of a peer connection prove that they know an admin secret. A proof is an HMAC of
 * the handshake, so the secret itself never travels on the peer port. Thread-safe.
 */
public final class PeerAuthenticator {
  /** For a member without a secret. */
  static final PeerAuthenticator OPEN =
      new PeerAuthenticator(
          () -> AdminSecrets.NONE, () -> false, Guesses.UNLIMITED, System::nanoTime);

  static final String REFUSAL =
      "the two members share no admin secret. Give every member the same --admin-secrets, or the same password for root";

  /** Members receive a replaced secret minutes apart, and must reach each other meanwhile. */
  static final Duration OVERLAP = Duration.ofMinutes(10);

  /** Keeps the proofs within the size limit of the headers. */
  private static final int MOST_PROOFS = 32;

  private final Supplier<AdminSecrets> source;
  private final BooleanSupplier required;
  private final Guesses guesses;
  private final LongSupplier clock;
  private List<String> current = List.of();
  private List<String> replaced = List.of();
  private long replacedNanos;

  /** The two ends sign different texts, so that neither can return the proof of the other. */
  enum Side {
    CALLER,
    LISTENER
  }

  /**
   * What a proof is valid for.
   *
   * @param nonce a random text that the caller draws for each connection
   */
  record Handshake(String cluster, String from, String to, String nonce) {}

  /**
   * @param required whether a peer without a valid proof is refused
   * @param clock monotonic time in nanoseconds
   */
  public PeerAuthenticator(
      Supplier<AdminSecrets> source,
      BooleanSupplier required,
      Guesses guesses,
      LongSupplier clock) {
    this.guesses = guesses;
    this.source = source;
    this.required = required;
    this.clock = clock;
  }

  /** Returns a header value with one proof for each secret. */
  String prove(Side side, Handshake handshake) {
    return proofs(side, handshake).limit(MOST_PROOFS).collect(Collectors.joining(","));
  }

  /** Returns whether a header value has a proof for one of this member's secrets. */
  boolean isProven(Side side, Handshake handshake, String header) {
    List<byte[]> offered =
        Splitter.on(',').splitToStream(header).map(it -> it.getBytes(UTF_8)).toList();
    return proofs(side, handshake)
        .map(it -> it.getBytes(UTF_8))
        .anyMatch(own -> offered.stream().anyMatch(it -> MessageDigest.isEqual(own, it)));
  }

  /** Like {@link #isProven}, for a caller that may be guessing. May block. */
  boolean isCallerProven(String address, Handshake handshake, String header) {
    int offered = header.isEmpty() ? 0 : 1 + CharMatcher.is(',').countIn(header);
    return offered <= MOST_PROOFS
        && guesses.judge(address, offered, () -> isProven(Side.CALLER, handshake, header));
  }

  /**
   * Returns whether a connection may be used. The answer can change while the connection is open.
   */
  boolean admits(boolean proven) {
    return proven || !required.getAsBoolean();
  }

  private Stream<String> proofs(Side side, Handshake handshake) {
    String text =
        String.join(
            "\n",
            side.name(),
            handshake.cluster(),
            handshake.from(),
            handshake.to(),
            handshake.nonce());
    return secrets().stream()
        .map(secret ->
            Hashing.hmacSha256(secret.getBytes(UTF_8)).hashString(text, UTF_8).toString());
  }

  /** Reads the secrets again. A replacement without a common secret starts the {@link #OVERLAP}. */
  synchronized void reload() {
    List<String> found = source.get().values();
    if (Collections.disjoint(found, current)) {
      replaced = current;
      replacedNanos = clock.getAsLong();
    } else if (clock.getAsLong() - replacedNanos >= OVERLAP.toNanos()) {
      replaced = List.of();
    }
    current = found;
  }

  private synchronized List<String> secrets() {
    reload();
    return Stream.concat(current.stream(), replaced.stream()).toList();
  }
}
