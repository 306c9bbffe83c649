package sys.storage.raft.engine.admin.remedy;

/**
 * A next step that depends on whether the operator manages the cluster. A member cannot know that,
 * because a pod may also belong to a user's own StatefulSet. The text therefore gives both ways.
 */
public enum Remedy {
  REPLACE_MEMBER(
      "annotate the RaftCluster with storage.sys/replace-member=NAME",
      "start the member with an empty data directory, and run raft-node voters"),
  SEPARATE_COPY(
      "annotate the RaftCluster with storage.sys/force-new-cluster=%1$s/%2$s",
      "run raft-node recover --from=%1$s %1$s"),
  CHANGE_VOTERS("run kubectl scale raftcluster NAME --replicas=N", "run raft-node voters"),
  MORE_MEMORY(
      "raise spec.resources.limits.memory",
      "raise RAFT_DIRECT_MEMORY, and any memory limit of the container or service"),
  STOP_REQUIRING_AUTH(
      "first remove spec.auth and set spec.access: open",
      "first restart the members without --require-auth and root's password"),
  OPEN_CLUSTER(
      "set spec.access: open, without spec.auth",
      "restart the members with --access=open, and without --require-auth and root's password"),
  ALLOW_PLAIN_TEXT(
      "set spec.access: open, without spec.tls", "write 'both' into the file 'mode' in --tls-dir"),
  FOLLOW_ETCD("set spec.replicaOf", "run raft-node etcd follow"),
  SWITCH_FROM_ETCD("switch by removing spec.replicaOf", "run raft-node etcd switch"),
  UNDO_SWITCH("undo it by restoring spec.replicaOf", "run raft-node etcd undo"),
  CONFIRM(
      "annotate the RaftCluster with storage.sys/confirm=%s",
      "run raft-node etcd confirm --code=%s"),
  ACCEPT_RISK(
      "annotate the RaftCluster with storage.sys/confirm=%s",
      "run raft-node etcd switch --accept-risk"),
  SET_VARIABLE("set %s in spec.env", "start the member with %s");

  private final String withOperator;
  private final String withoutOperator;

  Remedy(String withOperator, String withoutOperator) {
    this.withOperator = withOperator;
    this.withoutOperator = withoutOperator;
  }

  /** Returns two sentences, without the last full stop. The arguments fill the placeholders. */
  public String text(Object... arguments) {
    return "With the operator, %s. Otherwise, %s"
        .formatted(withOperator.formatted(arguments), withoutOperator.formatted(arguments));
  }
}
