package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raftcluster.api.RaftBackup;

/** Checks whether the backup controllers can run in this Kubernetes cluster. */
public final class BackupPrerequisites {

  private static final Logger LOG = LoggerFactory.getLogger(BackupPrerequisites.class);

  private BackupPrerequisites() {}

  /**
   * Whether the operator can list RaftBackups. An operator that was updated before its CRDs and
   * roles runs without backups.
   *
   * @param namespace one of the watched namespaces; empty if all namespaces are watched
   */
  public static boolean arePossible(KubernetesClient client, String namespace) {
    try {
      var backups = client.resources(RaftBackup.class);
      var one = new ListOptionsBuilder().withLimit(1L).build();
      var unused =
          namespace.isEmpty()
              ? backups.inAnyNamespace().list(one)
              : backups.inNamespace(namespace).list(one);
      return true;
    } catch (KubernetesClientException e) {
      LOG.warn(
          "backups are disabled: {}. Apply manifests/crd and the operator's roles, then restart"
              + " the operator",
          e.getMessage());
      return false;
    }
  }
}
