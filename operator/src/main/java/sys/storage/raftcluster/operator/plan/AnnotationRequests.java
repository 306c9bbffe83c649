package sys.storage.raftcluster.operator.plan;

import java.util.Optional;

/**
 * The one-time requests that users make through annotations, as unparsed text.
 *
 * @param replaceMember see {@link sys.storage.raftcluster.api.Annotations#REPLACE_MEMBER}
 * @param replacement the operator's record of the replacement's progress, see {@link
 *     sys.storage.raftcluster.api.Annotations#REPLACEMENT}; empty for a request that no manifest
 *     declares
 * @param declared whether an applied manifest declares the replacement, so that the annotation
 *     would reappear if the operator removed it
 * @param forceNewCluster see {@link sys.storage.raftcluster.api.Annotations#FORCE_NEW_CLUSTER}
 */
public record AnnotationRequests(
    Optional<String> replaceMember,
    Optional<String> replacement,
    boolean declared,
    Optional<String> forceNewCluster) {

  public static final AnnotationRequests NONE =
      new AnnotationRequests(Optional.empty(), Optional.empty(), false, Optional.empty());
}
