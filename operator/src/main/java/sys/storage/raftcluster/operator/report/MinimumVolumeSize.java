package sys.storage.raftcluster.operator.report;

import sys.storage.raftcluster.operator.observe.ObservedClaim;

/**
 * Computes {@code status.storageSize}, the size of the members' smallest volume. The CRD rejects a
 * change of the spec to a smaller size, because volumes cannot shrink.
 */
final class MinimumVolumeSize {

  /** Ki, Mi, Gi and so on. */
  private static final String UNITS = "KMGTP";

  private MinimumVolumeSize() {}

  /**
   * Returns the smallest volume size of the desired members, such as 1Gi; empty if none is bound.
   */
  static String size(ReportInputs it) {
    return it.seen().claims().headMap(Math.max(1, it.desired().replicas())).values().stream()
        .filter(claim -> claim.bound() && !claim.terminating())
        .mapToLong(ObservedClaim::bytes)
        .min()
        .stream()
        .mapToObj(MinimumVolumeSize::text)
        .findFirst()
        .orElse("");
  }

  private static String text(long bytes) {
    int unit = 0;
    while (bytes > 0 && bytes % 1024 == 0 && unit < UNITS.length()) {
      bytes /= 1024;
      unit++;
    }
    return unit == 0 ? Long.toString(bytes) : bytes + UNITS.substring(unit - 1, unit) + "i";
  }
}
