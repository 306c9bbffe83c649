package sys.storage.raftcluster.operator.users;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Optional;
import sys.storage.raftcluster.operator.workload.Drift;
import sys.storage.raftcluster.operator.workload.Ownership;

/** Writes the objects that belong to a RaftUser or a RaftCluster. */
final class OwnedObjects {
  static final PatchContext APPLY =
      new PatchContext.Builder()
          .withPatchType(PatchType.SERVER_SIDE_APPLY)
          .withFieldManager(Ownership.FIELD_MANAGER)
          .withForce(true)
          .build();

  private OwnedObjects() {}

  /**
   * Creates or repairs an object. The write fails if another client has created or changed the
   * object since it was read, because it may then belong to that client.
   */
  static <R extends HasMetadata> void keep(KubernetesClient client, R wanted, Optional<R> found) {
    if (found.isEmpty() || Drift.between(wanted, found.get()).isPresent()) {
      // An apply ignores the version if it creates the object, and no existing one has this
      // version.
      wanted
          .getMetadata()
          .setResourceVersion(found.map(it -> it.getMetadata().getResourceVersion()).orElse("1"));
      client.resource(wanted).patch(APPLY);
    }
  }
}
