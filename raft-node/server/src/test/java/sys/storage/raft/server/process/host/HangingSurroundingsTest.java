package sys.storage.raft.server.process.host;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.fixtures.MemberLauncher;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.client.admin.AdminClient;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.admin.FaultRequest;
import sys.storage.raft.client.admin.FaultRule;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.RealNode;
import sys.storage.raft.server.testing.TestCluster;
import sys.storage.raft.tls.TestAuthority;
import sys.storage.raft.tools.voters.VoterChange;

/**
 * Records what three members touch besides their volumes and their own program, and hangs each of
 * those things in turn. The members must go on serving, and must still be able to change leaders.
 */
@Tag("long")
@EnabledOnOs(OS.LINUX)
class HangingSurroundingsTest {
  private static final Path PROJECT = Path.of(System.getProperty("project.root"));
  private static final String SECRET = "0123456789abcdef";
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final String LARGE_BATCH =
      " ".repeat(3 << 20) + "{\"operations\":[{\"action\":\"delete\",\"key\":\"x\"}]}";

  private final Path root;
  private final List<RealNode> members = new ArrayList<>();

  HangingSurroundingsTest(@TempDir Path root) throws IOException {
    this.root = root.toRealPath();
  }

  @AfterEach
  void stop() throws Exception {
    members.forEach(RealNode::close);
    shell("kill -9 $(cat readers) || true");
  }

  @TestFactory
  Stream<DynamicTest> nothingButTheVolumeStopsAMember() throws Exception {
    start();
    Files.createFile(root.resolve("touched"));
    await("the directories that members are known to use")
        .atMost(PATIENCE)
        .until(() -> {
          serve();
          return touchedDirectories()
              .containsAll(Stream.of("tls", "secrets", "tmp").map(root::resolve).toList());
        });
    return Stream.concat(
        touchedDirectories().stream()
            .map(it -> DynamicTest.dynamicTest(it.toString(), () -> hang(it))),
        Stream.of(
            DynamicTest.dynamicTest("mapped files", this::requireNoWritableMapping),
            DynamicTest.dynamicTest("the log's reader", this::hangLog)));
  }

  private void hang(Path directory) throws Exception {
    Path link = Files.createSymbolicLink(root.resolve("hanging"), directory);
    try {
      // A file that is read each second hangs during the first round at the latest.
      serve();
      serve();
    } finally {
      Files.delete(link);
    }
  }

  /** A write to such a mapping waits for its disk without any system call. */
  private void requireNoWritableMapping() throws IOException {
    assertThat(Files.readAllLines(Path.of("/proc/%d/maps".formatted(members.getFirst().pid()))))
        .filteredOn(it -> it.contains(" rw-s "))
        .isEmpty();
  }

  private void hangLog() throws Exception {
    shell("kill -STOP $(cat readers)");
    for (RealNode member : members) {
      await("dropped lines")
          .atMost(PATIENCE)
          .until(() -> {
            for (int i = 0; i < 500; i++) {
              get(member, "/kv/k?consistency=local");
            }
            return Pattern.compile("(?m)^raft_dropped_log_lines_total\\S* [1-9]")
                .matcher(get(member, "/metrics"))
                .find();
          });
    }
    serve();

    RealNode failing = members.getFirst();
    var _ =
        admin(failing)
            .inject(new FaultRequest.Inject("t", 600_000, List.of(FaultRule.failFsync())));
    await()
        .until(() -> Http.put(members.getLast().api().resolve("/kv/k"), "v").statusCode() == 200);
    assertThat(failing.awaitEnd(PATIENCE)).isEqualTo(3);
    members.get(1).terminate();
    assertThat(members.get(1).awaitEnd(PATIENCE)).isZero();

    shell("kill -CONT $(cat readers)");
    await()
        .until(() -> {
          get(members.getLast(), "/status");
          return members.getLast().output().contains("log lines were dropped");
        });
  }

  /** Each new leader gets new connections, and a large request needs a temporary file. */
  private void serve() {
    for (RealNode member : members) {
      await("service by " + member.api())
          .atMost(PATIENCE)
          .untilAsserted(() -> {
            var target = Optional.of(ok(admin(member).status(false)).member());
            for (RealNode any : members) {
              var _ =
                  admin(any)
                      .transferLeader(new AdminRequest.TransferLeader(TestCluster.ID, 1, target));
            }
            assertThat(ok(admin(member).status(true)).isLeader()).isTrue();
            for (RealNode any : members) {
              assertThat(Http.put(any.api().resolve("/kv/k"), "v").statusCode()).isEqualTo(200);
              assertThat(Http.postJson(any.api().resolve("/kv"), LARGE_BATCH).statusCode())
                  .isEqualTo(200);
              get(any, "/health/ready");
            }
            get(member, "/metrics");
          });
    }
  }

  private List<Path> touchedDirectories() throws IOException {
    List<Path> exempt =
        Stream.concat(
                Stream.of("/proc", "/sys", "/dev", System.getProperty("java.home")).map(Path::of),
                Stream.of("1", "2", "3").map(root::resolve))
            .toList();
    return Files.readAllLines(root.resolve("touched")).stream()
        .filter(it -> it.startsWith("/") && !it.endsWith(".jar") && !it.contains("/target/classes"))
        .map(Path::of)
        .filter(path -> exempt.stream().noneMatch(path::startsWith))
        .map(path -> Files.isDirectory(path) ? path : path.resolve("..").normalize())
        .distinct()
        .sorted()
        .toList();
  }

  private void start() throws Exception {
    shell(
        "gcc -std=gnu23 -shared -fPIC -Wall -Werror -o hang.so \"$0/raft-node/server/src/test/c/hanging-files.c\" -ldl && mkdir secrets tmp && mkfifo 1.pipe 2.pipe 3.pipe");
    Files.writeString(root.resolve("secrets/admin"), SECRET);
    var authority = new TestAuthority("surroundings");
    authority.write(
        root.resolve("tls"), authority.issue("127.0.7.1", "127.0.7.2", "127.0.7.3"), "both");
    var variables =
        Map.of(
            "RAFT_TLS_DIR",
            root + "/tls",
            "RAFT_ADMIN_SECRETS",
            root + "/secrets/admin",
            "RAFT_LOG_LEVEL",
            "debug",
            "RAFT_FAULT_INJECTION",
            "true",
            "RAFT_ELECTION_TIMEOUT_MILLIS",
            "1000",
            // With so much memory for data, no volume has room to spare for temporary files.
            "RAFT_DIRECT_MEMORY",
            "4t",
            "JAVA_OPTS",
            "-XX:TieredStopAtLevel=1 -Xmx256m -Draft.procSelf=/proc/none/self -Djava.io.tmpdir="
                + root
                + "/tmp",
            "TOUCHED",
            root + "/touched",
            "HANGING",
            root + "/hanging");
    var ports = MemberLauncher.onFreePorts();
    for (int number = 1; number <= 3; number++) {
      String prelude =
          "cat %1$s/%2$d.pipe & echo $! >>%1$s/readers; exec >%1$s/%2$d.pipe 2>&1; export LD_PRELOAD=%1$s/hang.so;"
              .formatted(root, number);
      members.add(RealNode.start(number, root, ports, prelude, variables));
    }
    var goal =
        new VoterChange.Goal(
            new TreeSet<>(List.of("1", "2", "3")), Optional.of(TestCluster.ID), false);
    new VoterChange(goal, name -> admin(members.get(Integer.parseInt(name) - 1)), _ -> {})
        .run(Patience.stretched(Duration.ofMinutes(1)));
  }

  private static AdminClient admin(RealNode member) {
    return member.admin(AdminSecrets.of(SECRET));
  }

  private static String get(RealNode member, String path) throws Exception {
    HttpResponse<String> response = Http.get(member.api().resolve(path));
    assertThat(response.statusCode()).as(path).isEqualTo(200);
    return response.body();
  }

  private void shell(String command) throws Exception {
    Path log = root.resolve("shell.log");
    int exitCode =
        MemberLauncher.process(List.of("sh", "-c", command, PROJECT.toString()), log)
            .directory(root.toFile())
            .start()
            .waitFor();
    assertThat(exitCode).as(Files.readString(log)).isZero();
  }
}
