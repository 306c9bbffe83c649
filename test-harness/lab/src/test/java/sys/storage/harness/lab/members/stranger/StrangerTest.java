package sys.storage.harness.lab.members.stranger;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.marcnuri.helm.Helm;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import sys.storage.harness.patience.Patience;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.laboratory.LabHome;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.laboratory.Laboratory.Ground;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/** Starts the store in each way that the project ships, and lets a {@link Stranger} try it. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StrangerTest {

  private static final Path ROOT = Path.of(System.getProperty("project.root"));
  private static final KubernetesSerialization YAML = new KubernetesSerialization();
  private static final Duration LIMIT = Duration.ofMinutes(1);

  /** The one example whose point is to be open. Every other one must be closed. */
  private static final String OPEN_EXAMPLE = "raftcluster-open.yaml";

  /**
   * These wait for a backup or an etcd that the test does not have, and must be closed meanwhile.
   */
  private static final Set<String> NEVER_READY = Set.of("restored", "kv");

  private final Laboratory laboratory;

  StrangerTest() throws IOException {
    laboratory =
        new Laboratory(new LabHome(Files.createTempDirectory("stranger-")), ROOT, Ground.EMBEDDED);
  }

  /** The example of a standby follows the first example. */
  @BeforeAll
  void start() throws IOException {
    laboratory.start(_ -> {});
    var files =
        MemberKeyMaterial.selfSigned(
            "etcd", List.of("*.kv-peers.default.svc", "kv-client.default.svc"), Instant.now());
    var secret = new SecretBuilder().withNewMetadata().withName("etcd-tls").endMetadata();
    files.texts().forEach((name, text) -> secret.addToData(name, SecretTexts.encode(text)));
    laboratory.kubernetes().resource(secret.build()).inNamespace("default").create();
    create("demo", clustersIn(read("examples/raftcluster-safe.yaml")).getFirst())
        .awaitReady(1, LIMIT);
  }

  @AfterAll
  void stop() {
    laboratory.stop();
    laboratory.close();
    laboratory.home().remove();
  }

  private static String read(String file) throws IOException {
    return Files.readString(ROOT.resolve(file));
  }

  private static void assertClosed(Ports member) throws Exception {
    try (var stranger = new Stranger(member, Patience.stretched(Duration.ofSeconds(20)))) {
      SortedMap<String, String> answers = stranger.tryEverything();
      assertThat(answers).containsKey("client GET /health/live");
      answers.keySet().removeAll(Stranger.PUBLIC);
      assertThat(answers).as("what a stranger was answered").isEmpty();
    }
  }

  /** This shows that the stranger's calls are well-formed, and that it recognizes an answer. */
  private static void assertOpen(Ports member, String... closedPorts) throws Exception {
    try (var stranger = new Stranger(member, Patience.stretched(Duration.ofSeconds(2)))) {
      Set<String> answered = stranger.tryEverything().keySet();
      assertThat(stranger.tried()).containsAll(Stranger.PUBLIC).hasSizeGreaterThan(150);
      assertThat(answered)
          .containsExactlyInAnyOrderElementsOf(
              stranger.tried().stream()
                  .filter(call -> Stream.of(closedPorts).noneMatch(call::startsWith))
                  .toList());
    }
  }

  private static List<ObjectNode> clustersIn(String manifests) {
    return Stream.of(manifests.split("(?m)^---$"))
        .filter(text -> text.lines().anyMatch("kind: RaftCluster"::equals))
        .map(text -> YAML.unmarshal(text, ObjectNode.class))
        .toList();
  }

  Stream<Arguments> manifests() throws IOException {
    var all = new ArrayList<Arguments>();
    try (Stream<Path> files = Files.walk(ROOT.resolve("examples"))) {
      for (Path file : files.filter(it -> it.toString().endsWith(".yaml")).sorted().toList()) {
        clustersIn(Files.readString(file))
            .forEach(it -> all.add(Arguments.of(file.getFileName().toString(), it)));
      }
    }
    String chart =
        new Helm(ROOT.resolve("charts/raftcluster"))
            .template()
            .withKubeVersion("1.34.0")
            .withName("chart")
            .call();
    all.add(Arguments.of("the chart", clustersIn(chart).getFirst()));
    all.add(
        Arguments.of(
            "a minimal spec",
            clustersIn(
                    "apiVersion: storage.sys/v1\nkind: RaftCluster\nmetadata: {name: minimal}\nspec: {}")
                .getFirst()));
    assertThat(all).hasSizeGreaterThan(10);
    return all.stream();
  }

  /** Creates the cluster with one member, and without what needs several machines or a bucket. */
  private Cluster create(String name, ObjectNode manifest) {
    ObjectNode spec = manifest.withObjectProperty("spec");
    spec.put("replicas", 1).put("image", "local/raft-node:latest");
    spec.remove(List.of("affinity", "topologySpreadConstraints", "backup", "healing", "resources"));
    var cluster = new Cluster(laboratory.kubernetes(), "default", name);
    if (cluster.resource().isEmpty()) {
      cluster.create(manifest.toString());
    }
    return cluster;
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("manifests")
  void aClusterIsClosedUnlessBeingOpenIsItsPoint(String source, ObjectNode manifest)
      throws Exception {
    String name = manifest.at("/metadata/name").asText();
    boolean open = source.equals(OPEN_EXAMPLE);
    Cluster cluster =
        create(name.equals("production") ? source.replace(".yaml", "") : name, manifest);
    await("the condition Closed")
        .atMost(LIMIT)
        .until(() ->
            cluster.status().conditions().stream()
                .anyMatch(it ->
                    it.getType().equals("Closed")
                        && it.getStatus().equals(open ? "False" : "True")));
    if (!NEVER_READY.contains(name)) {
      cluster.awaitReady(1, LIMIT);
    }
    Ports member = Ports.ofPod(cluster.pods().getFirst().getStatus().getPodIP());

    if (open) {
      assertOpen(member, "admin ", "peer ");
    } else {
      assertClosed(member);
    }
    if (!name.equals("demo")) {
      cluster.delete();
    }
  }

  /** Finds each command or file that starts a member outside Kubernetes for others to reach. */
  Stream<Arguments> servers() throws IOException {
    var all = new ArrayList<Arguments>();
    for (String file : List.of("examples/compose.yaml", "examples/systemd/member.env")) {
      all.add(Arguments.of(file, read(file).replaceAll("(?m)^\\s*#.*", "")));
    }
    try (Stream<Path> pages = Files.walk(ROOT.resolve("docs"))) {
      for (Path page : pages.filter(it -> it.toString().endsWith(".md")).sorted().toList()) {
        String text = Files.readString(page);
        String certificates =
            text.lines()
                .filter(it -> it.contains("> tls/client-certificates"))
                .findFirst()
                .orElse("");
        Pattern.compile("(?s)```\\w+\n(.*?)```")
            .matcher(text)
            .results()
            .map(block -> block.group(1))
            .filter(block ->
                block.contains("--bind-address=0.0.0.0")
                    || (block.contains("raft-node --name")
                        && !block.contains("--bind-address=127.")))
            .forEach(block ->
                all.add(Arguments.of(page.getFileName().toString(), block + certificates)));
      }
    }
    assertThat(all).hasSizeGreaterThanOrEqualTo(5);
    return all.stream();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("servers")
  void aServerIsClosed(String source, String example, @TempDir Path directory) throws Exception {
    try (var server = new Server(directory)) {
      assertClosed(server.like(example).start().ports());
    }
  }

  @Test
  void aReachableServerWithoutProtectionStartsOnlyIfItIsToldToBeOpen(@TempDir Path directory)
      throws Exception {
    try (var server = new Server(directory)) {
      assertThat(server.exitCode()).isEqualTo(2);
      assertThat(server.output()).contains("RAFT_ROOT_PASSWORD", "--access=open");
      assertThat(directory.resolve("data")).doesNotExist();

      assertOpen(server.start("--access=open").ports());
    }
  }

  @Test
  void clientCertificatesCloseTheAdminPortOfAMemberWithoutASecret(@TempDir Path directory)
      throws Exception {
    try (var server = new Server(directory)) {
      server.like("--tls-dir=tls echo required > tls/client-certificates");

      assertClosed(server.start("--bind-address=127.0.0.1").ports());
    }
  }

  @Test
  void usersCloseEveryPortOfMakeStore(@TempDir Path directory) throws Exception {
    try (var server = new Server(directory);
        var http = HttpClient.newHttpClient()) {
      Ports ports = server.start("--single").ports();
      for (String call :
          List.of(
              "user/add {'name':'root','password':'secret'}",
              "user/grant {'user':'root','role':'root'}",
              "enable {}")) {
        String[] words = call.replace('\'', '"').split(" ", 2);
        var request =
            HttpRequest.newBuilder(ports.uri("http", ports.etcd(), "/v3/auth/" + words[0]))
                .POST(BodyPublishers.ofString(words[1]));
        assertThat(http.send(request.build(), BodyHandlers.ofString()).statusCode()).isEqualTo(200);
      }

      assertClosed(ports);
    }
  }
}
