package sys.storage.raftcluster.operator.tls;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Caches the results of signature checks on keys and certificates. Each check takes milliseconds of
 * CPU time, and each pass of the operator needs several. The result for the same keys never
 * changes. Thread-safe.
 */
final class SignatureCache {

  private static final Cache<List<Object>, Boolean> KNOWN =
      Caffeine.newBuilder().expireAfterAccess(Duration.ofMinutes(5)).build();

  private SignatureCache() {}

  /**
   * Runs a check, or returns its cached result.
   *
   * @param about all inputs of the check, which form the cache key
   */
  static boolean holds(BooleanSupplier proof, Object... about) {
    return KNOWN.get(List.of(about), _ -> proof.getAsBoolean());
  }
}
