package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Objects;
import sys.storage.raftcluster.api.RaftClusterSpec;

/**
 * What a claim asks for. The volume itself may be larger, because providers round sizes up.
 *
 * @param storageClass empty if no class is named
 */
public record VolumeRequest(String storageClass, long bytes) {

  /** The first letters of the binary units Ki, Mi, Gi and so on. */
  private static final String UNITS = "KMGTP";

  public static VolumeRequest of(RaftClusterSpec spec) {
    return new VolumeRequest(
        spec.storageClassName(),
        Quantity.parse(spec.storageSize()).getNumericalAmount().longValue());
  }

  public static VolumeRequest of(PersistentVolumeClaim claim) {
    Quantity size = claim.getSpec().getResources().getRequests().get("storage");
    return new VolumeRequest(
        Objects.requireNonNullElse(claim.getSpec().getStorageClassName(), ""),
        size == null ? Long.MAX_VALUE : size.getNumericalAmount().longValue());
  }

  /** A request without a class accepts every class, so that a new default class moves no data. */
  public boolean acceptsClassOf(VolumeRequest claim) {
    return storageClass.isEmpty() || storageClass.equals(claim.storageClass);
  }

  /** Whether the claim meets this request, or only has to grow. */
  public boolean accepts(VolumeRequest claim) {
    return acceptsClassOf(claim) && claim.bytes <= bytes;
  }

  /** The request for a message, such as "1Gi of class fast". */
  public String text() {
    return quantity(bytes) + (storageClass.isEmpty() ? "" : " of class " + storageClass);
  }

  /** Returns the size in the largest binary unit that divides it, such as 1Gi. */
  public static String quantity(long bytes) {
    int unit = 0;
    while (bytes > 0 && bytes % 1024 == 0 && unit < UNITS.length()) {
      bytes /= 1024;
      unit++;
    }
    return unit == 0 ? Long.toString(bytes) : bytes + UNITS.substring(unit - 1, unit) + "i";
  }
}
