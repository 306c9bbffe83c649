package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.raft.client.Login;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/** A cluster with {@code spec.auth}, whose Secret arrives late and then changes. */
@Tag("cluster")
@Tag("slow")
@Live
class RootPasswordSecretTest {
  private static final String FIRST = "first-passphrase";
  private static final String SECOND = "second-passphrase";

  /** The operator reads the Secret of an idle cluster once a minute. */
  private static final Duration NEXT_READ = Duration.ofMinutes(3);

  @Test
  void noPodIsEverOpenAndAllFollowTheSecret(Laboratory laboratory, Clusters clusters)
      throws Exception {
    var secrets = laboratory.kubernetes().secrets().inNamespace("default");
    var test = new TestCluster(laboratory, "guarded");
    clusters.afterwards(() -> secrets.withName("guarded-root").delete());
    clusters.afterwards(test::close);
    String fields = "  readReplicas: 1\n  auth: {rootPasswordSecret: {name: guarded-root}}\n";
    test.cluster().create(laboratory.parse(Definition.of("guarded", 1) + fields));
    test.awaitThat("both pods have joined", () -> test.cluster().status().members().size() == 2);
    test.awaitThat("the Secret is missed", () -> says(test, "Degraded", "RootPasswordUnusable"));
    List<URI> apis = pods(test).map(clusters::apiAddress).toList();
    List<String> uids = pods(test).map(pod -> pod.getMetadata().getUid()).toList();
    try (var http = HttpClient.newBuilder().sslContext(test.tls()).build()) {
      assertThat(write(http, apis, FIRST)).containsExactly(503, 503);

      secrets.resource(secret(FIRST + "\n")).create();
      await("root logs in")
          .atMost(NEXT_READ)
          .until(() -> write(http, apis, FIRST).equals(List.of(200, 200)));
      test.awaitThat("the spec is in effect", () -> says(test, "UpToDate", "Settled"));
      assertThat(write(http, apis, SECOND)).containsExactly(401, 401);

      secrets.resource(secret(SECOND)).update();
      await("the first password has ended")
          .atMost(NEXT_READ)
          .until(() -> write(http, apis, FIRST).equals(List.of(401, 401)));
      assertThat(write(http, apis, SECOND)).containsExactly(200, 200);
    }
    assertThat(pods(test).map(pod -> pod.getMetadata().getUid()).toList()).isEqualTo(uids);
    var events = laboratory.kubernetes().v1().events().inNamespace("default").list();
    assertThat(List.of(test.cluster().status(), events, pods(test).toList()).toString())
        .contains("SetRootPassword")
        .doesNotContain(FIRST, SECOND);
  }

  private static Secret secret(String password) {
    return new SecretBuilder()
        .withNewMetadata()
        .withName("guarded-root")
        .endMetadata()
        .addToData("password", SecretTexts.encode(password))
        .build();
  }

  private static boolean says(TestCluster test, String type, String reason) {
    return test.cluster().status().conditions().stream()
        .anyMatch(it -> it.getType().equals(type) && it.getReason().equals(reason));
  }

  private static Stream<Pod> pods(TestCluster test) {
    return Stream.concat(
        Stream.of(test.member("guarded-0").pod()), test.cluster().readReplicas().stream());
  }

  /** Returns each pod's status code. An open member would ignore the login, and answer 200. */
  private static List<Integer> write(HttpClient http, List<URI> apis, String password)
      throws IOException, InterruptedException {
    var codes = new ArrayList<Integer>();
    for (URI api : apis) {
      var request =
          HttpRequest.newBuilder(api.resolve("/kv/k"))
              .header("Authorization", new Login("root", password).authorization())
              .header("Content-Type", "application/octet-stream")
              .PUT(HttpRequest.BodyPublishers.ofString("v"));
      codes.add(http.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode());
    }
    return codes;
  }
}
