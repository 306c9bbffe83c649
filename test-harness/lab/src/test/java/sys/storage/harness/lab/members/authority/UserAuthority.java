package sys.storage.harness.lab.members.authority;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.tls.TlsObjects;
import sys.storage.raftcluster.operator.tls.TlsSecret;
import sys.storage.raftcluster.operator.tls.TlsSecretContents;
import sys.storage.raftcluster.operator.tls.TlsStage;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/**
 * Signs certificates for the Secrets that users give. The code that signs is the operator's: what
 * the files hold is what differs.
 */
public final class UserAuthority {

  private final Optional<Secret> authority;

  public UserAuthority() {
    this.authority =
        new TlsSecretContents(selfSigned("authority"), TlsObjects.NONE, Instant.now())
            .wanted(TlsSecret.AUTHORITY, TlsStage.REQUIRED);
  }

  private static RaftCluster selfSigned(String name) {
    return new KubernetesSerialization()
        .unmarshal(
            """
            metadata: {name: %s, namespace: default, uid: any}
            spec: {image: any, tls: {selfSigned: true}}
            """
                .formatted(name),
            RaftCluster.class);
  }

  /**
   * Signs a certificate for the members of a cluster in the namespace {@code default}.
   *
   * @param at when the certificate is signed; it holds for 90 days
   * @return texts by the names of their files
   */
  public Map<String, String> sign(String cluster, Instant at) {
    var objects =
        new TlsObjects(authority, Optional.empty(), Optional.empty(), Optional.empty(), List.of());
    Secret signed =
        new TlsSecretContents(selfSigned(cluster), objects, at)
            .wanted(TlsSecret.MEMBERS, TlsStage.REQUIRED)
            .orElseThrow();
    var files = new TreeMap<String, String>();
    Stream.of(TlsFiles.CERTIFICATE, TlsFiles.KEY, TlsFiles.AUTHORITY)
        .forEach(name -> files.put(name, SecretTexts.read(signed, name).orElseThrow()));
    return files;
  }
}
