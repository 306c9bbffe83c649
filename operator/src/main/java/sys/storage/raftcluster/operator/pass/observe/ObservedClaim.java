package sys.storage.raftcluster.operator.pass.observe;

/**
 * The volume claim of one ordinal.
 *
 * @param version the claim's {@code resourceVersion}
 * @param inherited whether the claim is older than the RaftCluster and has not been adopted; it may
 *     hold an earlier cluster's data
 * @param bytes the requested size
 * @param lost whether the volume is gone, so that the claim can never be used again
 * @param asWanted whether the claim has the owners and labels that the RaftCluster requires
 * @param bound whether the claim has a volume; only a bound claim can grow
 * @param held whether the claim is terminating but still used by a pod from before the deletion;
 *     the claim disappears with that pod
 * @param collected whether the garbage collector would delete the claim with another object
 * @param misplaced whether the claim has no volume yet and the spec now has another storage class
 */
public record ObservedClaim(
    String name,
    int ordinal,
    String uid,
    String version,
    boolean terminating,
    boolean inherited,
    long bytes,
    boolean lost,
    boolean asWanted,
    boolean bound,
    boolean held,
    boolean collected,
    boolean misplaced) {}
