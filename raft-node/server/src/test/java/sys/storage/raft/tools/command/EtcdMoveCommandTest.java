package sys.storage.raft.tools.command;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.admin.AdminClient;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.TestCluster;
import sys.storage.raft.tls.TestAuthority;
import sys.storage.raft.tools.voters.VoterChange;

/** The command lines of {@code raft-node etcd}, against real members. */
class EtcdMoveCommandTest {
  private final Path root;

  EtcdMoveCommandTest(@TempDir Path root) {
    this.root = root;
  }

  @ParameterizedTest
  @CsvSource({
    "follow, --endpoints",
    "compare --user=root:pw, --endpoints",
    "follow --endpoints=ftp://127.0.0.1:1, must have the form",
    "follow --endpoints=127.0.0.1:1 --password=pw, name etcd's user",
    "follow --endpoints=127.0.0.1:1 --user=root:pw --password=pw, only once",
    "follow --endpoints=127.0.0.1:1 --cert=- --key=-, only one file",
    "follow --endpoints=127.0.0.1:1 --key=-----BEGIN, name its file",
    "follow --endpoints=127.0.0.1:1 --cacert=missing.crt, cannot read missing.crt"
  })
  void wrongArgumentsAreExplained(String arguments, String message) {
    assertThat(
            run(2, arguments + " --admin-port=1 --peer-host=127.0.0.1 kv1")
                .lines()
                .findFirst()
                .orElseThrow())
        .contains(message);
  }

  @Test
  void thePasswordMayComeFromAFile() throws IOException {
    Path file = Files.writeString(root.resolve("password"), " a:b \r\n");
    var follow = new CommandLine(new EtcdMoveCommand.Follow());
    follow.parseArgs("--endpoints=127.0.0.1:1", "--user=root", "--password-file=" + file, "kv1");

    var etcd = (EtcdAccessOptions) Objects.requireNonNull(follow.getMixins().get("etcd"));
    assertThat(etcd.access().login()).contains(new Login("root", " a:b "));
  }

  @Test
  void aCertificateMayBeGivenAsText() throws IOException {
    String pem = Files.readString(new TestAuthority("etcd").file(root));
    var compare = new CommandLine(new EtcdMoveCommand.Compare());
    compare.parseArgs("--endpoints=127.0.0.1:1", "--cacert=" + pem, "kv1");
    var etcd = (EtcdAccessOptions) Objects.requireNonNull(compare.getMixins().get("etcd"));

    assertThat(etcd.access().authority()).contains(pem);
    assertThat(etcd.access().endpoints()).containsExactly("https://127.0.0.1:1");
  }

  /** A second cluster plays the etcd of the way back. */
  @Test
  void eachOutcomeOfAComparisonHasItsExitCode() throws IOException {
    try (var ours = TestCluster.withEtcd(root.resolve("ours"), 1);
        var other = new TestCluster(root.resolve("other")).distinct()) {
      other.growWithEtcd(1);
      String compare = "compare --endpoints=" + other.leader().etcd();
      ours.etcd(ours.leader()).put("k", "v");
      EtcdClient etcd = other.etcd(other.leader());
      etcd.put("k", "v");
      assertThat(run(0, ours, compare))
          .contains("equal: 1 keys", "password hashes were not compared");

      etcd.put("new\n", "v");
      assertThat(run(4, ours, compare)).contains("different: ", "key \"new\\x0a\" is only in etcd");

      assertThat(run(1, ours, "compare"))
          .contains("could not compare: this cluster follows no etcd");
      assertThat(run(1, ours, "compare --endpoints=" + ours.leader().etcd()))
          .contains("could not compare: the endpoints lead to this cluster");
    }
  }

  @Test
  void aVoterThatJoinsGetsTheAccess() throws Exception {
    try (var ours = TestCluster.withEtcd(root, 1);
        var silentEtcd = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      AdminClient leader = ours.leader().admin();
      var access =
          PrimaryAccess.of("v", List.of("http://127.0.0.1:" + silentEtcd.getLocalPort())).toEtcd();
      long epoch = ours.status().operatorEpoch();
      TestCluster.ok(
          leader.setPrimaryAccess(
              new AdminRequest.SetPrimaryAccess(ours.id(), epoch, Optional.of(access))));
      TestCluster.ok(leader.follow(new AdminRequest.Follow(ours.id(), epoch, 0)));
      await("the leader's first call to etcd")
          .until(() -> run(0, ours, "status").contains("switch: "));
      AdminClient joiner = ours.start("joiner").admin();
      var toStranger =
          new AdminRequest.SharePrimaryAccess(ours.id(), epoch, ours.member("joiner"), false);
      assertThat(leader.sharePrimaryAccess(toStranger)).isInstanceOf(Answer.Refused.class);

      var names = new TreeSet<>(List.of(ours.leader().id().name(), "joiner"));
      new VoterChange(
              new VoterChange.Goal(names, Optional.empty(), false),
              name -> ours.node(name).admin(),
              _ -> {})
          .run(TestCluster.PATIENCE);

      assertThat(
              TestCluster.ok(joiner.status(false)).standby().flatMap(StandbyStatus::accessVersion))
          .contains("v");
    }
  }

  private static String run(int exitCode, TestCluster cluster, String arguments) {
    URI admin = cluster.leader().adminUri();
    return run(
        exitCode,
        "%s --peer-host=%s --admin-port=%d %s"
            .formatted(arguments, admin.getHost(), admin.getPort(), cluster.leader().id().name()));
  }

  private static String run(int exitCode, String arguments) {
    var text = new StringWriter();
    var out = new PrintWriter(text, true);
    int actual =
        new CommandLine(new EtcdMoveCommand())
            .setOut(out)
            .setErr(out)
            .execute(arguments.split(" ", -1));
    assertThat(actual).as("%s", text).isEqualTo(exitCode);
    return text.toString();
  }
}
