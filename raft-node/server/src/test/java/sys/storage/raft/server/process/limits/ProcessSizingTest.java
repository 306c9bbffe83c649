package sys.storage.raft.server.process.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.fixtures.MemberLauncher;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.server.testing.RealNode;

@EnabledOnOs(OS.LINUX)
@Tag("long")
class ProcessSizingTest {

  private static final Duration PATIENCE = Duration.ofSeconds(20);

  @Test
  void aMemberLowersSizesThatDoNotFitAndKeepsWatchingItsLimit(@TempDir Path root)
      throws IOException {
    var cgroup = new CgroupFiles(root.resolve("proc")).v2("/");
    cgroup.write("v2/memory.max", 384 << 20).write("v2/pids.max", 150);
    var variables =
        Map.of(
            "RAFT_HEAP", "192m",
            "RAFT_DIRECT_MEMORY", "192m",
            "JAVA_OPTS", "-XX:TieredStopAtLevel=1 -XX:ActiveProcessorCount=64",
            "JDK_JAVA_OPTIONS", "\"-Draft.procSelf=" + cgroup.directory() + "\"");
    try (RealNode node = RealNode.start(1, root, MemberLauncher.onFreePorts(), "", variables)) {
      assertThat(node.awaitListening().output())
          .contains("uses 4 processors, 144 MiB of heap and 112 MiB for data")
          .containsPattern("WARN .* ask for 192 MiB of heap");
      assertThat(problem(node)).contains("ask for 192 MiB of heap", "limit of 384 MiB");

      cgroup.write("v2/memory.max", 300 << 20);
      await().atMost(PATIENCE).until(() -> problem(node).contains("may be killed"));

      node.terminate();
      assertThat(node.awaitEnd(PATIENCE)).isZero();
    }
  }

  private static String problem(RealNode node) {
    return node.admin().status(false) instanceof Answer.Ok<NodeStatus>(NodeStatus status)
        ? status.limitProblem().orElse("")
        : "";
  }
}
