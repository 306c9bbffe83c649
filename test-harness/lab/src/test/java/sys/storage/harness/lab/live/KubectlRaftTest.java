package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static sys.storage.harness.patience.Eventually.await;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/** The kubectl plugin, on a cluster with TLS, client certificates, a login and an archive. */
@Tag("cluster")
@Tag("slow")
@Live
class KubectlRaftTest {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final String PASSWORD = "it's-$(HOME)-confidential";
  private static final String KEY = "/private/it's$(RAFT_TLS_DIR)/";

  @Test
  void aDeletionIsFoundAndUndone(Laboratory laboratory, Clusters clusters, @TempDir Path directory)
      throws Exception {
    assumeTrue(
        Commands.attempt(LIMIT, "sh", "-c", "command -v kubectl && command -v etcdctl").exitCode()
            == 0,
        "needs kubectl and etcdctl");
    var secret =
        laboratory
            .kubernetes()
            .resource(
                new SecretBuilder()
                    .withNewMetadata()
                    .withNamespace("default")
                    .withName("plugged-root")
                    .endMetadata()
                    .addToData("password", SecretTexts.encode(PASSWORD + "\n"))
                    .build());
    secret.create();
    clusters.afterwards(secret::delete);
    var _ = new BackupVolume(laboratory, clusters, "plugged");
    var test = new TestCluster(laboratory, "plugged");
    clusters.afterwards(test::close);
    String definition =
        """
        apiVersion: storage.sys/v1
        kind: RaftCluster
        metadata: {name: plugged}
        spec:
          replicas: 1
          image: local/raft-node:latest
          env: [{name: TOKEN, value: confidential}]
          tls: {selfSigned: true, clientCertificates: true}
          auth: {rootPasswordSecret: {name: plugged-root}}
          backup: {archive: true, destination: {persistentVolumeClaim: {claimName: plugged}}}
        """;
    test.cluster().create(definition);
    test.awaitThat(
        "the spec is in effect",
        LIMIT,
        () ->
            test.reports("UpToDate", "Settled")
                && test.condition("LogArchived")
                    .filter(it -> it.getStatus().equals("True"))
                    .isPresent());

    assertThat(run(laboratory, 0, "status")).contains("(plugged-0*)");
    run(laboratory, 0, "etcdctl", "put", KEY + "a", "--", "-n confidential");
    assertThat(run(laboratory, 0, "usage")).contains(KEY);
    run(laboratory, 0, "etcdctl", "del", "--prefix", KEY);
    run(laboratory, 0, "etcdctl", "compact", "3");
    await()
        .atMost(LIMIT)
        .untilAsserted(
            () -> assertThat(run(laboratory, 0, "changes", KEY)).containsPattern("deleted +root"));
    assertThat(run(laboratory, 2, "rewind", KEY, "--time", "some day")).contains("is no time");
    assertThat(run(laboratory, 0, "rewind", KEY, "--revision=2", "--apply"))
        .contains("Keys written: 1");
    assertThat(run(laboratory, 0, "etcdctl", "get", KEY + "a")).contains("-n confidential");
    assertThat(run(laboratory, 0, "logs")).contains("is the first voter");

    String report = directory.resolve("report.tar.gz").toString();
    run(laboratory, 0, "report", report);
    assertThat(Commands.run("tar", "-xzOf", report))
        .contains("is the first voter", "StatefulSet", "TOKEN")
        .doesNotContain("confidential", "/private/", "PRIVATE KEY");
    test.awaitThat(
        "the commands' pods are gone",
        () ->
            laboratory.kubernetes().pods().inNamespace("default").list().getItems().stream()
                .noneMatch(pod -> pod.getMetadata().getName().contains("-command-")));
  }

  private static String run(
      Laboratory laboratory, int exitCode, String command, String... arguments) {
    return plugin(
        laboratory,
        exitCode,
        Stream.concat(Stream.of(command, "plugged"), Stream.of(arguments)).toArray(String[]::new));
  }

  /** Runs a command of the plugin, which the arguments begin with, followed by the cluster. */
  static String plugin(Laboratory laboratory, int exitCode, String... arguments) {
    String command = arguments[0];
    var words =
        new ArrayList<>(List.of("bin/kubectl-raft", command, "-n", "default", arguments[1]));
    if (!SharedLaboratory.isReal()) {
      words.add("--kubeconfig=" + laboratory.home().kubeconfig());
    }
    if (command.equals("etcdctl")) {
      // By default, a login may take only 2 s, which a new member exceeds on a busy machine.
      words.addAll(List.of("--dial-timeout=1m", "--command-timeout=1m"));
    }
    words.addAll(List.of(arguments).subList(2, arguments.length));
    Commands.Said said = Commands.attempt(LIMIT, words.toArray(String[]::new));
    assertThat(said.exitCode()).as(said.output()).isEqualTo(exitCode);
    return said.output();
  }
}
