package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.server.testing.RealEtcd;
import sys.storage.raft.server.testing.TestCluster;

/**
 * What {@code etcdctl} prints of a cluster is what it prints of a real etcd, but for the names of
 * members, and times. The program stands beside that of {@link RealEtcd}.
 */
@Tag("etcd")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
public class EtcdctlTest {

  /**
   * One command a line; behind {@code <<} is its input, with {@code |} for ends of lines. {@code L}
   * is the lease that was granted last.
   */
  private static final String STORY =
      """
      put a 1
      put a 2 --prev-kv
      put b 1
      put c/1 x
      put c/2 y
      put \u00e4 umlaut
      put a --ignore-value
      put none --ignore-value
      get a
      get a -w fields
      get a --print-value-only
      get a --rev=2
      get a --rev=99
      get c/ --prefix
      get c/ --prefix --keys-only
      get c/ --prefix --count-only -w fields
      get a c --limit=1
      get b --from-key --order=DESCEND
      get a c/9 --sort-by=MODIFY --order=DESCEND
      get ""
      del b --prev-kv
      del b
      del c/ --prefix
      txn <<value("a") = "2"||put d 1|get a||get b||
      txn <<mod("a") > "99"|create("none") = "0"||put d 1||del d|get d||
      txn <<||put d 1|put d 2|||
      compaction 4
      get a --rev=2
      compaction 4
      compaction 99
      lease grant 600
      put leased 1 --lease=L
      lease timetolive L --keys
      lease keep-alive L --once
      lease list
      lease revoke L
      lease revoke L
      lease timetolive L
      get leased
      lease grant 99999999999
      put k v --lease=1234
      lock l echo locked
      elect -l e
      watch a --rev=5
      watch a --rev=2
      watch c/ --prefix --rev=5 --prev-kv
      endpoint health
      defrag
      alarm list
      auth status
      version
      """;

  private static final int WATCH_SECONDS = 3;
  private static final Splitter WORDS = Splitter.on(' ');

  public static String run(String address, String line, Path directory, List<String> lease)
      throws IOException, InterruptedException {
    String[] parts = line.split("<<", 2);
    var command = new ArrayList<String>();
    command.add(RealEtcd.program().resolveSibling("etcdctl").toString());
    command.add("--endpoints=" + address);
    for (String word : WORDS.split(parts[0].strip())) {
      command.add(
          word.equals("\"\"")
              ? ""
              : lease.isEmpty() ? word : word.replaceAll("\\bL$", lease.getLast()));
    }
    Path input = directory.resolve("input");
    Files.writeString(input, parts.length > 1 ? parts[1].replace('|', '\n') : "");
    Path output = directory.resolve("output");
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .redirectInput(input.toFile())
            .start();
    boolean endless = line.contains("watch ") || line.startsWith("elect -l");
    boolean ended = process.waitFor(endless ? WATCH_SECONDS : 120, TimeUnit.SECONDS);
    if (!ended) {
      process.destroyForcibly().waitFor();
    }
    String text = Files.readString(output, StandardCharsets.UTF_8);
    if (line.contains("lease grant") && text.startsWith("lease ")) {
      lease.add(WORDS.splitToList(text).get(1));
    }
    return line + "\n" + normal(text) + (ended ? "exit " + process.exitValue() : "goes on");
  }

  /** Without what is different at each run of one and the same server. */
  private static String normal(String text) {
    return text.lines()
            .filter(line -> !line.startsWith("{\"level\""))
            .map(line -> line.replaceAll("\\b[0-9a-f]{14,16}\\b", "ID"))
            .map(line -> line.replaceAll("127\\.0\\.0\\.1:\\d+", "HOST"))
            .map(line -> line.replaceAll("took = .*", "took"))
            .map(line -> line.replaceAll("took .*", "took"))
            .map(line -> line.replaceAll("remaining\\(\\d+s\\)", "remaining"))
            .map(line -> line.replaceAll("\"(ClusterID|MemberID|RaftTerm)\" : \\d+", "$1"))
            .toList()
        + "\n";
  }

  @Test
  void theProgramSaysTheSame(@TempDir Path directory) throws Exception {
    try (RealEtcd etcd = RealEtcd.start(directory);
        TestCluster cluster = TestCluster.withEtcd(directory, 3)) {
      var leases = new ArrayList<String>();
      var leasesOfEtcd = new ArrayList<String>();
      var wanted = new ArrayList<String>();
      var found = new ArrayList<String>();
      for (String line : STORY.lines().toList()) {
        wanted.add(run(etcd.address(), line, directory, leasesOfEtcd));
        found.add(run(cluster.follower().etcd(), line, directory, leases));
      }
      System.out.printf("etcd: %d commands of etcdctl, the same output%n", found.size());
      assertThat(found).containsExactlyElementsOf(wanted);
    }
  }

  @Test
  void theCheckOfPerformanceEndsTheSame(@TempDir Path directory) throws Exception {
    check("check perf", directory);
  }

  @Test
  void theCheckOfMemoryEndsTheSame(@TempDir Path directory) throws Exception {
    check("check datascale", directory);
  }

  /** Both checks write some ten thousand keys, and delete them by their prefix. */
  private static void check(String command, Path directory)
      throws IOException, InterruptedException {
    try (RealEtcd etcd = RealEtcd.start(directory);
        TestCluster cluster = TestCluster.withEtcd(directory, 3)) {
      String follower = cluster.follower().etcd();
      String wanted = withoutFigures(run(etcd.address(), command, directory, List.of()));
      assertThat(withoutFigures(run(follower, command, directory, List.of()))).isEqualTo(wanted);
      assertThat(wanted).contains("PASS");
      String left = "get /etcdctl-check --prefix --count-only -w fields";
      assertThat(run(follower, left, directory, List.of())).contains("\"Count\" : 0");
    }
  }

  /** Without the bar that grows, either. */
  private static String withoutFigures(String text) {
    return text.replaceAll("[0-9]+ / [0-9]+ \\[.*p/s", "")
        .replaceAll("(?<!exit )-?[0-9]+(\\.[0-9]+)?", "N");
  }

  /** A mirror reads its source at one revision, and watches from there on. */
  @Test
  void mirrorsAreMadeToAndFromARealEtcd(@TempDir Path directory) throws Exception {
    try (RealEtcd etcd = RealEtcd.start(directory);
        TestCluster cluster = TestCluster.withEtcd(directory, 1)) {
      String ours = cluster.leader().etcd();
      checkMirror(directory, ours, etcd.address(), "there/");
      checkMirror(directory, etcd.address(), ours, "back/");
    }
  }

  private static void checkMirror(Path directory, String from, String to, String name)
      throws IOException, InterruptedException {
    run(from, "put app/old 1", directory, List.of());
    run(from, "put app/gone 1", directory, List.of());
    Process mirror =
        new ProcessBuilder(
                RealEtcd.program().resolveSibling("etcdctl").toString(),
                "--endpoints=" + from,
                "make-mirror",
                "--prefix=app/",
                "--dest-prefix=" + name,
                to)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("mirror.log").toFile())
            .start();
    try {
      awaitKeys(directory, to, name, "gone", "old");
      run(from, "del app/gone", directory, List.of());
      run(from, "put app/new 1", directory, List.of());
      awaitKeys(directory, to, name, "new", "old");
    } finally {
      mirror.destroyForcibly().waitFor();
    }
    run(from, "del app/ --prefix", directory, List.of());
  }

  private static void awaitKeys(Path directory, String address, String name, String... keys) {
    // An empty line stands behind each key.
    String wanted = Stream.of(keys).map(key -> name + key + ", ").toList().toString();
    await()
        .atMost(TestCluster.PATIENCE)
        .untilAsserted(() ->
            assertThat(
                    run(
                        address,
                        "get %s --prefix --keys-only".formatted(name),
                        directory,
                        List.of()))
                .contains(wanted));
  }
}
