package sys.storage.harness.lab.members.standalone;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.spec.TraceChecker;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.laboratory.LabHome;
import sys.storage.harness.testbed.laboratory.LocalMembers;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.KvClientOptions;
import sys.storage.raft.client.kv.KvReply;
import sys.storage.raft.client.kv.Outcome;
import sys.storage.raft.server.Main;
import sys.storage.raft.tools.voters.Steps;
import sys.storage.raft.tools.voters.VoterChange;

/** The commands of docs/operate/standalone.md, with real processes. */
@Tag("long")
class VotersCommandTest {

  private static final String PROGRAM =
      Path.of(System.getProperty("project.root"), "bin/raft-node").toString();
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final String KEY = "{\"key\":\"aw==\"}";

  private final Path directory;
  private final LocalMembers members;
  private final List<LocalMembers.Node> nodes = new ArrayList<>();
  private final List<String> acknowledged = new CopyOnWriteArrayList<>();
  private IntFunction<String> advertisedUrl = _ -> "https://kv{name}.example:443";
  private volatile boolean writing = true;

  VotersCommandTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    var home = new LabHome(directory.resolve("members"));
    home.create();
    members = new LocalMembers(List.of(PROGRAM), home);
  }

  @AfterEach
  void stop() {
    writing = false;
    members.close();
  }

  @Test
  void threeFiveThreeWithAKilledLeaderLosesNothingAndFollowsTheSpecification() throws Exception {
    start(5);
    assertThat(voters(0, "--create 1 2 3"))
        .containsSubsequence("AddLearner", "CatchUp", "EnterJoint", "CommitNew", "LeaveJoint");
    try (var client =
        new KvClient(KvClientOptions.of(nodes.stream().map(LocalMembers.Node::api).toList()))) {
      Thread writer = Thread.ofPlatform().start(() -> write(client));
      awaitWrites();
      voters(0, "1 2 3 4 5");
      awaitVoters(4, "1", "2", "3", "4", "5");
      int leader =
          Integer.parseInt(
              Await.value("a leader", LIMIT, () -> status(4).leader(), () -> "none").name());
      nodes.get(leader - 1).process().kill();
      awaitWrites();
      nodes.set(leader - 1, launch(leader));
      voters(0, "--allow-removal 3 4 5");
      awaitWrites();
      writing = false;
      writer.join();

      awaitVoters(5, "3", "4", "5");
      for (String key : acknowledged) {
        var read =
            (Outcome.Done<Optional<KvReply.Value>>) client.get(key, Consistency.LINEARIZABLE);
        assertThat(read.value().map(it -> new String(it.bytes(), UTF_8))).contains(key);
      }
    }
    members.close();
    var checker = new TraceChecker("real members");
    assertThat(checker.refusal(directory.resolve("trace"))).isEmpty();
    assertThat(checker.counts().get("CommitNew")).isGreaterThanOrEqualTo(3);
    assertThat(checker.counts().get("BecomeLeader")).isGreaterThanOrEqualTo(2);
    System.out.printf(
        "test-traces: real members kept %d writes; their trace is accepted: %s%n",
        acknowledged.size(), checker.counts());
  }

  @Test
  void aChangeResumesAfterEachStep() {
    start(3);
    assertThat(interruptedAfterEachStep("1", "2"))
        .containsSubsequence("created", "AddLearner", "EnterJoint", "CommitNew");
    assertThat(interruptedAfterEachStep("2", "3"))
        .containsSubsequence("AddLearner", "EnterJoint", "CommitNew");
    awaitVoters(3, "2", "3");
    await().until(() -> status(1).state().equals(NodeStatus.REMOVED));
  }

  @Test
  void nothingIsCreatedMergedOrRemovedByMistake() {
    start(3);
    assertThat(voters(1, "1 2")).contains("pass --create");
    assertThat(voters(1, "--create --timeout=1s 1 2 4")).contains("4 does not answer");
    assertThat(voters(2, "--create 1 1")).contains("different members");
    assertThat(status(1).state()).isEqualTo(NodeStatus.BLANK);
    voters(0, "--create 1 2");
    voters(0, "--create 3");
    assertThat(voters(1, "1 2 3")).contains("different clusters");
    assertThat(voters(1, "1")).contains("would remove 2");
    awaitVoters(1, "1", "2");
  }

  @Test
  void aMemberWithALostDiskIsReplaced() throws IOException {
    start(3);
    voters(0, "--create 1 2 3");
    wipe(3);
    assertThat(voters(0, "1 2 3")).contains("AddLearner: 3");
    await()
        .untilAsserted(() ->
            assertThat(status(1).configuration().voters()).hasSize(3).contains(status(3).member()));
  }

  @Test
  void theMemberListHasTheAdvertisedUrls() {
    start(1);
    voters(0, "--create 1");
    awaitAnswer(
        1,
        "cluster/member/list",
        it -> assertThat(it).contains("\"clientURLs\":[\"https://kv1.example:443\"]"));
  }

  @Test
  void eachMemberMayAdvertiseItsOwnUrl() {
    advertisedUrl = number -> "https://own" + number + ":443/";
    start(2);
    voters(0, "--create 1 2");
    Consumer<String> listsBoth =
        it -> assertThat(it).containsSubsequence("\"https://own1:443\"", "\"https://own2:443\"");
    awaitAnswer(1, "cluster/member/list", listsBoth);
    awaitAnswer(2, "cluster/member/list", listsBoth);
    nodes.getLast().process().kill();
    await().until(() -> status(1).leader().isEmpty());
    awaitAnswer(1, "cluster/member/list", listsBoth);
  }

  @Test
  @Tag("slow")
  void oneCommandRecoversFromALostMajority() throws Exception {
    start(3);
    voters(0, "--create 1 2 3");
    put(2);
    assertThat(run(1, "recover --from=2 2")).contains("no recovery is needed");
    nodes.getFirst().process().kill();
    wipe(3);
    await().until(() -> status(2).role().equals("pre-candidate"));
    assertThat(run(1, "recover 1 2 3")).contains("1 does not answer", "3 has no data", "--from=2");
    assertThat(run(1, "recover --from=3 1 2 3")).contains("--from=2");

    var recovery = CompletableFuture.supplyAsync(() -> run(0, "recover --from=2 1 2 3"));
    await().atMost(LIMIT).until(() -> !nodes.get(1).process().alive());
    nodes.set(1, launch(2));

    assertThat(recovery.get()).contains("the voters are 2, 3", "next: start 1 with an empty");
    await()
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(() -> assertThat(etcd(3, "kv/range", KEY)).contains("\"count\":\"1\""));
  }

  @Test
  @Tag("slow")
  void aRestoreOnEachHostRaisesAnAlarmUntilOneClusterRemains() throws Exception {
    start(2);
    voters(0, "--create 1 2");
    put(1);
    Path snapshot = directory.resolve("snapshot");
    try (OutputStream out = Files.newOutputStream(snapshot)) {
      for (String part : etcd(1, "maintenance/snapshot", "{}").lines().toList()) {
        out.write(new ObjectMapper().readTree(part).at("/result/blob").binaryValue());
      }
    }
    for (int number : List.of(1, 2)) {
      loseDisk(number);
      assertThat(
              Main.commandLine()
                  .execute(
                      "restore",
                      snapshot.toString(),
                      "--name=" + number,
                      "--data-dir=" + data(number)))
          .isZero();
      nodes.set(number - 1, launch(number));
    }
    awaitAnswer(1, "maintenance/alarm", it -> assertThat(it).contains("CORRUPT"));
    awaitAnswer(2, "maintenance/alarm", it -> assertThat(it).contains("CORRUPT"));

    for (int number : List.of(1, 2)) {
      awaitAnswer(number, "kv/range", it -> assertThat(it).contains("serves no keys"));
    }

    wipe(2);
    awaitAnswer(
        1, "maintenance/alarm", it -> assertThat(it).contains("header").doesNotContain("CORRUPT"));
    awaitAnswer(1, "kv/range", it -> assertThat(it).contains("key is not provided"));
    voters(0, "1 2");
    await().until(() -> Files.notExists(data(1).resolve("former-peers.json")));
  }

  private Path data(int number) {
    return directory.resolve("members/data-" + number);
  }

  private void loseDisk(int number) throws IOException {
    nodes.get(number - 1).process().kill();
    Files.move(data(number), Files.createTempDirectory(directory, "lost").resolve("data"));
  }

  private void wipe(int number) throws IOException {
    loseDisk(number);
    nodes.set(number - 1, launch(number));
    await()
        .atMost(LIMIT)
        .until(() -> nodes.get(number - 1).admin().status(false) instanceof Answer.Ok<NodeStatus>);
  }

  private void put(int number) {
    await()
        .atMost(LIMIT)
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> etcd(number, "kv/put", KEY).contains("revision"));
  }

  private void awaitAnswer(int number, String call, Consumer<String> check) {
    await()
        .atMost(LIMIT)
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(() -> check.accept(etcd(number, call, "{}")));
  }

  private String etcd(int number, String call, String body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(nodes.get(number - 1).etcd().resolve("/v3/" + call))
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }
  }

  /** Ends the change whenever it has changed the cluster, and starts a new one. */
  private String interruptedAfterEachStep(String... names) {
    var goal =
        new VoterChange.Goal(new TreeSet<>(List.of(names)), Optional.of(UUID.randomUUID()), true);
    var output = new StringBuilder();
    await()
        .atMost(LIMIT)
        .ignoreExceptionsInstanceOf(Steps.Failure.class)
        .untilAsserted(() ->
            new VoterChange(
                    goal, name -> nodes.get(Integer.parseInt(name) - 1).admin(), output::append)
                .run(Duration.ZERO));
    return output.toString();
  }

  private void start(int count) {
    IntStream.rangeClosed(1, count).forEach(number -> nodes.add(launch(number)));
    awaitAll();
  }

  private void awaitAll() {
    await()
        .atMost(LIMIT)
        .until(() ->
            nodes.stream()
                .allMatch(it -> it.admin().status(false) instanceof Answer.Ok<NodeStatus>));
  }

  private LocalMembers.Node launch(int number) {
    return members.launch(
        number,
        Map.of(
            "RAFT_TRACE_FILE",
            directory.resolve("trace").toString(),
            "RAFT_ADVERTISE_ETCD_URL",
            advertisedUrl.apply(number)));
  }

  private String voters(int expectedExitCode, String arguments) {
    return run(expectedExitCode, "voters " + arguments);
  }

  private String run(int expectedExitCode, String arguments) {
    var words = new ArrayList<>(List.of(arguments.split(" ")));
    words.addAll(members.addressFlags());
    var output = new StringWriter();
    var writer = new PrintWriter(output);
    int exitCode =
        Main.commandLine().setOut(writer).setErr(writer).execute(words.toArray(String[]::new));
    assertThat(exitCode).as("%s", output).isEqualTo(expectedExitCode);
    return output.toString();
  }

  private NodeStatus status(int number) {
    return ((Answer.Ok<NodeStatus>) nodes.get(number - 1).admin().status(false)).value();
  }

  private void awaitVoters(int asked, String... names) {
    await()
        .untilAsserted(() ->
            assertThat(status(asked).configuration().voters())
                .map(Member::name)
                .containsExactly(names));
  }

  private void write(KvClient client) {
    for (int number = 0; writing; number++) {
      String key = "key-" + number;
      if (client.put(key, key.getBytes(UTF_8)) instanceof Outcome.Done<?>) {
        acknowledged.add(key);
      }
    }
  }

  private void awaitWrites() {
    int wanted = acknowledged.size() + 20;
    await("more acknowledged writes").atMost(LIMIT).until(() -> acknowledged.size() >= wanted);
  }
}
