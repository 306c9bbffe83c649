package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.harness.testbed.cluster.ClientAccess;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.kv.KvClientOptions;
import sys.storage.raft.client.kv.Outcome;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/** Clusters whose manifests say nothing about access. */
@Tag("cluster")
@Tag("slow")
@Live
class ClosedByDefaultTest {

  private static final Duration WITH_RESTARTS = Duration.ofMinutes(8);

  private static TestCluster create(
      Laboratory laboratory, Clusters clusters, String name, int replicas, String fields) {
    var test = new TestCluster(laboratory, name);
    clusters.afterwards(test::close);
    String manifest =
        Definition.of(name, replicas, Definition.NO_TLS).replace("  access: open\n", "");
    test.cluster().create(laboratory.parse(manifest + fields));
    test.awaitReady(replicas);
    return test;
  }

  private static Secret rootSecret(Laboratory laboratory, String cluster) {
    return laboratory
        .kubernetes()
        .secrets()
        .inNamespace("default")
        .withName(cluster + "-raft-root")
        .require();
  }

  private static boolean serves(TestCluster test, Optional<Login> login) {
    try (var client =
        new ClientAccess(test.tls(), login).client(KvClientOptions.of(test.apiAddresses()))) {
      return client.get("k", Consistency.LOCAL) instanceof Outcome.Done;
    }
  }

  @Test
  void rootsSecretHasAllThatAClientNeedsAndDeletingItChangesThePassword(
      Laboratory laboratory, Clusters clusters) {
    TestCluster test = create(laboratory, clusters, "closed", 1, "");
    Secret secret = rootSecret(laboratory, "closed");
    Optional<Login> first = test.access().login();

    assertThat(secret.getData())
        .containsOnlyKeys(
            "endpoints",
            "username",
            "password",
            "ca.crt",
            "ETCDCTL_ENDPOINTS",
            "ETCDCTL_USER",
            "ETCDCTL_PASSWORD",
            "ETCDCTL_CACERT");
    assertThat(SecretTexts.read(secret, "endpoints"))
        .contains("https://closed-client.default.svc:2379");
    assertThat(test.cluster().status().rootSecret()).isEqualTo("closed-raft-root");
    assertThat(serves(test, first)).isTrue();
    assertThat(serves(test, Optional.empty())).isFalse();

    laboratory.kubernetes().resource(secret).delete();
    test.awaitThat("the first password has ended", WITH_RESTARTS, () -> !serves(test, first));
    assertThat(serves(test, test.access().login())).isTrue();
  }

  @Test
  void aStandbyAndItsPromotionKeepThePasswordOfThePrimary(
      Laboratory laboratory, Clusters clusters) {
    TestCluster primary = create(laboratory, clusters, "first", 1, "");
    TestCluster standby =
        create(
            laboratory,
            clusters,
            "second",
            1,
            "  replicaOf: {endpoints: ['https://first-client:8080'], secretName: first-raft-root}\n");
    assertThat(standby.access().login()).isEqualTo(primary.access().login());

    standby.cluster().patch("{\"spec\":{\"replicaOf\":null}}");
    standby.awaitThat("the promotion", () -> standby.reports("UpToDate", "Settled"));

    assertThat(serves(standby, primary.access().login())).isTrue();
    assertThat(serves(standby, Optional.empty())).isFalse();
  }

  @Test
  void aClusterFromBeforeTheModesStaysOpenUntilItsOwnerClosesIt(
      Laboratory laboratory, Clusters clusters) {
    TestCluster test = create(laboratory, clusters, "running", 3, "  access: open\n");
    Cluster cluster = test.cluster();
    try (var _ = test.startLoad()) {
      test.awaitWrites(100);
    }
    cluster.patch("{\"spec\":{\"access\":null}}");
    laboratory
        .kubernetes()
        .resource(cluster.resource().orElseThrow())
        .subresource("status")
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\":{\"access\":null}}");
    String pod = cluster.pods().getFirst().getMetadata().getUid();
    laboratory
        .kubernetes()
        .apps()
        .statefulSets()
        .inNamespace("default")
        .withName("running")
        .delete();
    test.awaitThat(
        "new pods",
        () ->
            cluster.pods().size() == 3
                && !cluster.pods().getFirst().getMetadata().getUid().equals(pod));
    test.awaitThat(
        "an anonymous client is served", () -> test.ready(3) && serves(test, Optional.empty()));
    assertThat(cluster.status().access()).isEqualTo("open");
    test.awaitThat("Closed is false", () -> test.reports("Closed", "OpenToAll"));

    cluster.patch("{\"spec\":{\"access\":\"closed\"}}");
    test.awaitThat(
        "the cluster is closed",
        WITH_RESTARTS,
        () -> test.reports("UpToDate", "Settled") && test.reports("Closed", "LoginRequired"));

    assertThat(serves(test, Optional.empty())).isFalse();
    test.assertNothingLost();
  }
}
