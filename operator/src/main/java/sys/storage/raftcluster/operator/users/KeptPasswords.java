package sys.storage.raftcluster.operator.users;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.process.watch.ByName;
import sys.storage.raftcluster.operator.workload.DesiredObjects;
import sys.storage.raftcluster.operator.workload.Ownership;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/**
 * The generated passwords of a cluster's users, in a Secret that stays with the claims.
 * Uninstalling a release deletes the RaftUsers and their Secrets, but teams keep their copies of
 * those.
 *
 * <p>Each entry begins with the UID of the RaftCluster. Only a later RaftCluster takes the password
 * over, so deleting a user or its Secret still changes it.
 */
record KeptPasswords(KubernetesClient client, RaftCluster cluster) {

  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  private String name() {
    return cluster.getMetadata().getName() + "-raft-passwords";
  }

  private Optional<Secret> read() {
    return ByName.get(client.secrets().inNamespace(cluster.getMetadata().getNamespace()), name());
  }

  private String mark() {
    return cluster.getMetadata().getUid() + " ";
  }

  /** Returns the password that the user had under an earlier RaftCluster of this name. */
  Optional<String> inherited(String user) {
    return read()
        .filter(it -> !Ownership.isForeign(cluster, it))
        .flatMap(it -> SecretTexts.read(it, user))
        .filter(entry -> !entry.startsWith(mark()))
        .map(entry -> entry.substring(entry.indexOf(' ') + 1));
  }

  void keep(String user, String password) {
    Optional<Secret> found = read();
    String entry = SecretTexts.encode(mark() + password);
    if (found.isEmpty()) {
      Secret secret = new DesiredObjects(cluster, Optional.empty()).secretOfData(name());
      secret.setData(Map.of(user, entry));
      OwnedObjects.keep(client, secret, found);
    } else {
      patch(found.get(), user, entry);
    }
  }

  void forget(String user) {
    read().ifPresent(it -> patch(it, user, null));
  }

  private void patch(Secret found, String user, @Nullable String entry) {
    if (!Ownership.isForeign(cluster, found) && !Objects.equals(found.getData().get(user), entry)) {
      client
          .resource(found)
          .patch(
              MERGE,
              client
                  .getKubernetesSerialization()
                  .asJson(Map.of("data", Collections.singletonMap(user, entry))));
    }
  }
}
