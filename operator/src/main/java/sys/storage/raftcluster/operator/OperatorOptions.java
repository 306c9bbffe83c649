package sys.storage.raftcluster.operator;

import java.util.Set;

/**
 * How the operator runs.
 *
 * @param namespaces the namespaces to watch; empty means all
 * @param leaseName the name of the leader-election Lease; empty disables leader election
 * @param leaseNamespace where that Lease lives
 * @param epoch the operator epoch to use when leader election is disabled
 */
public record OperatorOptions(
    Set<String> namespaces, String leaseName, String leaseNamespace, long epoch) {

  /** Watches all namespaces, without leader election. */
  public static final OperatorOptions DEFAULTS = new OperatorOptions(Set.of(), "", "", 1);

  public OperatorOptions {
    namespaces = Set.copyOf(namespaces);
  }

  boolean elects() {
    return !leaseName.isEmpty();
  }
}
