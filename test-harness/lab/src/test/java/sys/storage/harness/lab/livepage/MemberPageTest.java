package sys.storage.harness.lab.livepage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.lab.members.page.Browser;
import sys.storage.harness.patience.Eventually;
import sys.storage.harness.testbed.laboratory.LabHome;
import sys.storage.harness.testbed.laboratory.LocalMembers;

/** The page that each member of a real cluster answers with. */
@Tag("long")
class MemberPageTest {

  private static final Path NODE =
      Path.of(System.getProperty("project.root"), "bin", "raft-node").toAbsolutePath();

  private static final String MARKUP = "<b id=bad>x</b>";

  @Test
  void aPersonWatchesAClusterThatLosesAMember(@TempDir Path directory) throws Exception {
    var home = new LabHome(directory.resolve("members"));
    try (var browser = Browser.start();
        var members = new LocalMembers(List.of(NODE.toString()), home)) {
      List<LocalMembers.Node> nodes = members.start();
      Assumptions.assumeTrue(nodes.size() == 3, "the machine has one loopback address");
      browser.look(1000, 900, false);
      browser.open(nodes.getFirst().api());
      await(browser, ".reached .count", "✓ 3 of 3 members: a majority");
      Eventually.await("a leader with two followers is drawn")
          .until(() ->
              count(browser, ".member.leader", "") == 1
                  && count(browser, ".member.follower", "") == 2);
      for (String value : List.of("red", "green", MARKUP)) {
        write(nodes.getFirst(), value);
      }
      Eventually.await("each log shows the writes")
          .until(() -> count(browser, ".entry.value:not(.open)", "k = " + MARKUP) == 3);
      assertThat(browser.elements("#bad")).isEmpty();
      keepScreenshots(browser);

      nodes.getLast().process().kill();
      await(browser, ".reached .count", "✓ 2 of 3 members: a majority");
      await(browser, ".member.silent", "no answer");
      browser.keepScreenshot("member-lost");

      browser.element("#now").click(); // In the middle of what has happened.
      assertThat(browser.element("#play").getText()).contains("Live");
      browser.element("#play").click();
      assertThat(browser.element("#play").getText()).contains("Pause");
      await(browser, ".reached .count", "✓ 2 of 3 members: a majority");
      browser.assertQuiet();
    }
  }

  private static void write(LocalMembers.Node node, String value)
      throws IOException, InterruptedException {
    try (var http = HttpClient.newHttpClient()) {
      var request =
          HttpRequest.newBuilder(node.api().resolve("/kv/k"))
              .header("Content-Type", "application/octet-stream")
              .PUT(BodyPublishers.ofString(value));
      assertThat(http.send(request.build(), BodyHandlers.ofString()).statusCode()).isEqualTo(200);
    }
  }

  private static void await(Browser browser, String selector, String text) {
    Eventually.await(selector + " says " + text).until(() -> count(browser, selector, text) > 0);
  }

  /** The page may draw anew between two questions: it is asked once. */
  private static long count(Browser browser, String selector, String text) {
    return (Long)
        browser.run(
            "return [...document.querySelectorAll(arguments[0])].filter(it =>"
                + " it.textContent.includes(arguments[1])).length",
            selector,
            text);
  }

  private static void keepScreenshots(Browser browser) throws IOException {
    browser.keepScreenshot("member-wide-light");
    browser.look(1000, 900, true);
    browser.keepScreenshot("member-wide-dark");
    browser.look(390, 1100, true);
    browser.keepScreenshot("member-narrow-dark");
    browser.look(390, 1100, false);
    browser.keepScreenshot("member-narrow-light");
    assertThat(
            browser.run(
                "const page = document.scrollingElement; return page.scrollWidth -"
                    + " page.clientWidth"))
        .as("how far a narrow page scrolls sideways")
        .isEqualTo(0L);
    browser.look(1000, 900, false);
  }
}
