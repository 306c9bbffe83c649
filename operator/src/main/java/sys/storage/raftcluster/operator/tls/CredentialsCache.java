package sys.storage.raftcluster.operator.tls;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import sys.storage.raft.client.tls.MemberCredentials;
import sys.storage.raft.client.tls.UnusableFileException;

/**
 * Remembers the files that have passed {@link MemberCredentials#check}. That check includes a TLS
 * handshake, which is too costly for each pass of the operator. Thread-safe.
 */
final class CredentialsCache {

  private static final Cache<Map<String, String>, MemberCredentials> PASSED =
      Caffeine.newBuilder().expireAfterAccess(Duration.ofMinutes(5)).build();

  private CredentialsCache() {}

  static MemberCredentials check(Map<String, String> files, Instant now)
      throws UnusableFileException {
    Optional<MemberCredentials> known = Optional.ofNullable(PASSED.getIfPresent(files));
    if (known.isPresent() && known.get().chain().stream().allMatch(it -> isValid(it, now))) {
      return known.get();
    }
    MemberCredentials checked = MemberCredentials.check(files, now);
    PASSED.put(Map.copyOf(files), checked);
    return checked;
  }

  private static boolean isValid(X509Certificate certificate, Instant now) {
    return !now.isBefore(certificate.getNotBefore().toInstant())
        && now.isBefore(certificate.getNotAfter().toInstant());
  }
}
