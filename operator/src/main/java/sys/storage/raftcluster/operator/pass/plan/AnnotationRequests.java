package sys.storage.raftcluster.operator.pass.plan;

import java.util.Optional;

/**
 * The one-time requests that users make through annotations, as unparsed text.
 *
 * @param replaceMember see {@link sys.storage.raftcluster.api.Annotations#REPLACE_MEMBER}
 * @param forceNewCluster see {@link sys.storage.raftcluster.api.Annotations#FORCE_NEW_CLUSTER}
 * @param healing see {@link sys.storage.raftcluster.api.Annotations#HEALING}
 * @param formerDisks see {@link sys.storage.raftcluster.api.Annotations#FORMER_DISKS}
 * @param servingMember see {@link sys.storage.raftcluster.api.Annotations#SERVING_MEMBER}
 * @param confirm see {@link sys.storage.raftcluster.api.Annotations#CONFIRM}
 */
public record AnnotationRequests(
    Command replaceMember,
    Command forceNewCluster,
    Optional<String> healing,
    Optional<String> formerDisks,
    Optional<String> servingMember,
    Optional<String> confirm) {

  public static final AnnotationRequests NONE =
      new AnnotationRequests(
          Command.none(Command.Kind.REPLACE_MEMBER),
          Command.none(Command.Kind.FORCE_NEW_CLUSTER),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
}
