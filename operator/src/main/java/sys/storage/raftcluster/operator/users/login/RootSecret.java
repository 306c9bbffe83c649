package sys.storage.raftcluster.operator.users.login;

import io.fabric8.kubernetes.api.model.Secret;
import java.util.Optional;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.tls.MemberHostNames;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;
import sys.storage.raftcluster.operator.tls.TlsObjects;
import sys.storage.raftcluster.operator.tls.TlsSecretContents;
import sys.storage.raftcluster.operator.tls.TlsStage;
import sys.storage.raftcluster.operator.workload.DesiredObjects;
import sys.storage.raftcluster.operator.workload.Names;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/**
 * The Secret that the operator generates for root.
 *
 * @param primary how a standby reaches its primary
 */
public record RootSecret(
    RaftCluster cluster, TlsObjects certificates, Optional<PrimaryAccess> primary) {

  private static final String ROOT = "root";

  /** Returns the Secret as it should be. It keeps the password of the existing one. */
  public Secret wanted(Optional<Secret> found) {
    var names = new Names(cluster.getMetadata().getName());
    // Plain text works until this stage, and every member has a certificate from it on.
    Optional<MemberKeyMaterial> members =
        certificates
            .members()
            .filter(_ -> TlsSecretContents.stage(certificates) == TlsStage.REQUIRED)
            .flatMap(MemberKeyMaterial::of);
    String password =
        passwordOfPrimary()
            .or(() -> found.flatMap(it -> SecretTexts.line(it, Protection.PASSWORD)))
            .orElseGet(LoginEntries::drawPassword);
    Secret secret = new DesiredObjects(cluster, Optional.empty()).secretOfData(names.rootSecret());
    secret.setData(
        new LoginEntries(
                MemberHostNames.of(cluster).endpoint(members.isPresent()),
                ROOT,
                Optional.of(password),
                members,
                Optional.empty())
            .data());
    return secret;
  }

  /**
   * A standby has its primary's users. With their password, the Secret works before the promotion,
   * and the promotion locks out no client that logs in as root.
   */
  private Optional<String> passwordOfPrimary() {
    return primary
        .flatMap(PrimaryAccess::login)
        .filter(login -> login.user().equals(ROOT))
        .map(Login::password);
  }

  /** Describes how the Secret differs from the wanted one, without revealing its contents. */
  public Optional<String> difference(Secret found) {
    return SecretTexts.difference(wanted(Optional.of(found)), found);
  }
}
