package sys.storage.raftcluster.operator.pass.observe;

import java.util.Map;
import sys.storage.raft.client.admin.PrimaryAccess;

/**
 * What the operator knows about the primary in {@code spec.replicaOf}.
 *
 * @param access the endpoints and credentials with which members connect to the primary, or why
 *     they are unavailable
 * @param failing the standby-related admin calls that keep failing. A call that stores or deletes
 *     the access on a member is keyed by the name of that member's pod. A call that changes the
 *     cluster's role is keyed by {@link #ROLE}
 */
public record ObservedPrimary(LookupResult<PrimaryAccess> access, Map<String, Failure> failing) {

  /** The key of the calls that change the cluster's role. No pod can have this name. */
  public static final String ROLE = "(role)";

  /** The state of a cluster without {@code spec.replicaOf}. */
  public static final ObservedPrimary NONE =
      new ObservedPrimary(new LookupResult.Unreachable<>("spec.replicaOf is not set"), Map.of());

  /**
   * A standby call that keeps failing.
   *
   * @param why the error of the latest attempt
   * @param postponed whether the next attempt has to wait, so that other work can proceed
   */
  public record Failure(String why, boolean postponed) {}

  public ObservedPrimary {
    failing = Map.copyOf(failing);
  }
}
