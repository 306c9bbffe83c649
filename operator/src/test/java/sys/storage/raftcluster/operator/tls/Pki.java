package sys.storage.raftcluster.operator.tls;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import sys.storage.harness.model.Specs;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterSpec;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/** Real certificates, and clusters that ask for them. */
public final class Pki {

  public static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");

  /** What a certificate for three members names. */
  static final List<String> NAMES = List.of("*.demo-peers.default.svc", "demo-client.default.svc");

  private Pki() {}

  /** A cluster named demo with three members. */
  static RaftCluster cluster(String tls) {
    var cluster = new RaftCluster();
    cluster.setMetadata(
        new ObjectMetaBuilder()
            .withName("demo")
            .withNamespace("default")
            .withUid("uid")
            .withGeneration(1L)
            .build());
    cluster.setSpec(
        new KubernetesSerialization()
            .unmarshal(
                "{\"image\":\"x\",\"replicas\":3,\"tls\":%s}".formatted(tls),
                RaftClusterSpec.class));
    cluster.setSpec(Specs.edited(cluster.getSpec(), Map.of("access", "open")));
    return cluster;
  }

  /** Files as another authority would make them. */
  public static MemberKeyMaterial files(Instant now, String... names) {
    return CertificateAuthority.draw("other", now).sign("demo", List.of(names), now);
  }

  static Secret secret(Map<String, String> texts) {
    var data = new TreeMap<String, String>();
    texts.forEach((key, text) -> data.put(key, SecretTexts.encode(text)));
    return new SecretBuilder()
        .withNewMetadata()
        .withName("certificate")
        .endMetadata()
        .withData(data)
        .build();
  }
}
