package sys.storage.raftcluster.operator.tls;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Caches the results of signature checks on keys and certificates. Each check takes milliseconds of
 * CPU time, and each pass of the operator needs several. The result for the same keys never
 * changes. Thread-safe.
 */
final class SignatureCache {

  private static final int MOST = 1_000;

  private static final Map<List<Object>, Boolean> KNOWN = new ConcurrentHashMap<>();

  private SignatureCache() {}

  /**
   * Runs a check, or returns its cached result.
   *
   * @param about all inputs of the check, which form the cache key
   */
  static boolean holds(BooleanSupplier proof, Object... about) {
    List<Object> key = List.of(about);
    Boolean known = KNOWN.get(key);
    if (known != null) {
      return known;
    }
    boolean holds = proof.getAsBoolean();
    if (KNOWN.size() >= MOST) {
      KNOWN.clear();
    }
    KNOWN.put(key, holds);
    return holds;
  }
}
