package sys.storage.harness.lab.livepage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.lab.members.page.Browser;
import sys.storage.harness.patience.Eventually;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.laboratory.LabHome;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.laboratory.Laboratory.Ground;

/** The buttons of a cluster whose members are processes, by what the members say themselves. */
@Tag("slow")
class RealPageTest {

  private static final Duration LIMIT = Duration.ofSeconds(90);
  private static final Path ROOT = Path.of(System.getProperty("project.root", "../.."));

  @Test
  void aRealClusterIsWrittenToScaledCutHealedAndLosesItsLeader(@TempDir Path directory)
      throws IOException {
    try (var laboratory =
        new Laboratory(new LabHome(directory.resolve("lab")), ROOT, Ground.EMBEDDED)) {
      try {
        laboratory.startForFaults(_ -> {});
        var cluster = new Cluster(laboratory.kubernetes(), "default", "demo");
        cluster.create(laboratory.read(Path.of("examples/raftcluster-safe.yaml")));
        cluster.awaitReady(3, LIMIT);
        try (var server = new PageServer(0, new RealShow(laboratory, cluster));
            var browser = Browser.start();
            var members =
                new Members(cluster, laboratory.reach(), laboratory.processes(), Members.PATIENT)) {
          browser.look(1280, 1000, false);
          browser.open(server.address());
          play(browser, members);
          browser.assertQuiet();
        }
      } finally {
        laboratory.stop();
      }
    }
  }

  private static void play(Browser browser, Members members) throws IOException {
    browser.await(LIMIT, ".reached .count", "✓ 3 of 3 members: a majority");
    press(browser, "write");
    browser.await(LIMIT, "#result", "k = a is written");
    browser.await(LIMIT, ".entry.value", "k = a");

    press(browser, "scale 5");
    browser.await(LIMIT, ".reached .count", "✓ 5 of 5 members: a majority");
    MemberView leader = members.leader().orElseThrow();
    browser.await(LIMIT, ".member.leader", "term " + leader.term());
    // One call, because the page may replace the element between two calls.
    assertThat(leader.name())
        .endsWith(
            (String) browser.run("return document.querySelector('.member.leader b').textContent"));

    press(browser, "cut 2");
    browser.await(LIMIT, ".reached .count", "✓ 3 of 5 members: a majority");
    browser.await(LIMIT, ".missed .count", "✗ 2 of 5 members: needs 3");
    browser.keepScreenshot("real-cut");
    press(browser, "cut");
    browser.await(LIMIT, ".reached .count", "✓ 5 of 5 members: a majority");

    long term = members.leader().orElseThrow().term();
    press(browser, "kill-leader");
    browser.await(LIMIT, "#result", "Killed: demo-");
    Eventually.await("another member leads")
        .atMost(LIMIT)
        .until(() -> members.leader().filter(it -> it.term() > term).isPresent());
    browser.await(LIMIT, ".reached .count", "✓ 5 of 5 members: a majority");
  }

  private static void press(Browser browser, String button) {
    browser.element("[data-press='%s']".formatted(button)).click();
  }
}
