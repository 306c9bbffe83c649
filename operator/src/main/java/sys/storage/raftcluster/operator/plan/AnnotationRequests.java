package sys.storage.raftcluster.operator.plan;

import java.util.Optional;

/**
 * The one-time requests that users make through annotations, as unparsed text.
 *
 * @param replaceMember see {@link sys.storage.raftcluster.api.Annotations#REPLACE_MEMBER}
 * @param replacement the operator's record of the replacement's progress, see {@link
 *     sys.storage.raftcluster.api.Annotations#REPLACEMENT}. The operator writes this record only
 *     for a request that comes from a manifest
 * @param declared whether the replacement request comes from an applied manifest. If the operator
 *     removed such an annotation, the next apply would bring it back
 * @param forceNewCluster see {@link sys.storage.raftcluster.api.Annotations#FORCE_NEW_CLUSTER}
 * @param healing see {@link sys.storage.raftcluster.api.Annotations#HEALING}
 * @param formerDisks see {@link sys.storage.raftcluster.api.Annotations#FORMER_DISKS}
 * @param servingMember see {@link sys.storage.raftcluster.api.Annotations#SERVING_MEMBER}
 */
public record AnnotationRequests(
    Optional<String> replaceMember,
    Optional<String> replacement,
    boolean declared,
    Optional<String> forceNewCluster,
    Optional<String> healing,
    Optional<String> formerDisks,
    Optional<String> servingMember) {

  public static final AnnotationRequests NONE =
      new AnnotationRequests(Optional.empty(), Optional.empty(), false, Optional.empty());

  /** The requests of a cluster that is not being healed and has no former members. */
  public AnnotationRequests(
      Optional<String> replaceMember,
      Optional<String> replacement,
      boolean declared,
      Optional<String> forceNewCluster) {
    this(
        replaceMember,
        replacement,
        declared,
        forceNewCluster,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }
}
