package sys.storage.harness.lab.livepage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.WebElement;
import sys.storage.harness.lab.members.page.Browser;
import sys.storage.harness.patience.Eventually;

/** The tour, as somebody takes it who opens the page. */
@Tag("long")
class LivePageTest {

  private static final String LEFT = "[data-mode=unsafe-no-joint] ";
  private static final String RIGHT = "[data-mode=safe] ";

  @Test
  void theTourShowsWhatJointConsensusBuys() throws IOException {
    try (var server = new PageServer(0, new SimulatedShow());
        var browser = Browser.start()) {
      browser.look(1280, 1000, false);
      browser.open(server.address());
      browser.run("document.getElementById('speed').value = '1'");
      for (String button :
          List.of(
              "Write a value",
              "Grow to 5 members",
              "Cut 0 1 | 2 3 4",
              "Write on both sides of the cut")) {
        next(browser, button);
      }
      ready(browser, "Read on both sides of the cut");
      assertThat(browser.texts(LEFT + ".member.leader b")).hasSize(2);
      assertThat(browser.texts(LEFT + ".reached .count"))
          .containsExactly("✓ 2 of 3 members: a majority", "✓ 3 of 5 members: a majority");
      assertThat(browser.texts(LEFT + ".missed")).isEmpty();
      assertThat(browser.texts(RIGHT + ".member.leader b")).hasSize(1);
      assertThat(browser.texts(RIGHT + ".missed .count"))
          .containsExactly("✗ 1 of 3 in the old list: needs 2");
      assertThat(browser.element(RIGHT + ".requests").getText())
          .contains("Write k = c: waiting for an answer on member 2's side");
      assertThat(browser.element(RIGHT + ".claims").getText())
          .contains("{2,3,4} cannot elect a leader");
      assertThat(browser.element(LEFT + ".end").getText())
          .isEqualTo("Checker: no client has seen a contradiction yet");
      assertThat(browser.texts(LEFT + ".end .yes")).isEmpty();
      assertThat(browser.run("return document.activeElement.id")).isEqualTo("next");
      browser.keepScreenshots("live");
      browser.look(1280, 1000, false);

      next(browser, "Read on both sides of the cut");
      ready(browser, "Heal the network");
      assertThat(browser.element(LEFT + ".outcome").getText())
          .contains("read b from member " + newLeader(browser, LEFT), "read c from member 2");
      assertThat(browser.element("#sentence").getText())
          .contains("only member %s answers".formatted(newLeader(browser, RIGHT)));
      assertResultsAreInView(browser);
      browser.keepScreenshot("live-read"); // The README's picture.

      next(browser, "Heal the network");
      ready(browser, "Repeat the tour");
      assertThat(browser.element("#place").getText()).isEqualTo("End of the tour");
      assertThat(browser.element(LEFT + ".outcome").getText()).contains("A write is lost");
      assertThat(browser.element(LEFT + ".end .no").getText()).contains("no order");
      assertThat(browser.element(RIGHT + ".end .yes").getText()).contains(": linearizable");
      assertThat(browser.element(RIGHT + ".requests").getText())
          .contains("Write k = c: member %s says “written”".formatted(newLeader(browser, RIGHT)));
      assertThat(browser.element("#sentence").getText())
          .startsWith("Member %s has the higher term".formatted(newLeader(browser, LEFT)));
      assertResultsAreInView(browser);
      browser.keepScreenshots("live-end");
      browser.assertQuiet();
    }
  }

  @Test
  void theKeyOfAHiddenButtonSaysWhyItDoesNothing() throws IOException {
    try (var server = new PageServer(0, new SimulatedShow());
        var browser = Browser.start()) {
      browser.open(server.address());
      browser.await(".count", "3 of 3");

      browser.element("body").sendKeys("k");

      assertThat(browser.element("#message").getText()).contains("K works after the tour");
      assertThat(browser.element("#place").getText()).startsWith("Tour, step 1");
    }
  }

  /** The leader that members 0 and 1 have elected. */
  private static String newLeader(Browser browser, String cluster) {
    return browser.texts(cluster + ".member.leader b").getFirst();
  }

  private static void assertResultsAreInView(Browser browser) {
    browser.look(1366, 650, false);
    browser.run("scrollTo(0, 0)");
    assertThat(
            browser.run(
                "return [...document.querySelectorAll('.outcome, .end')].every(it =>"
                    + " it.getBoundingClientRect().bottom + scrollY <= innerHeight)"))
        .as("whether the checker's lines are visible without scrolling")
        .isEqualTo(true);
    browser.look(1280, 1000, false);
  }

  private static void next(Browser browser, String button) {
    ready(browser, button);
    browser.element("#next").click();
  }

  /** Time stands still, and the tour waits for the reader. */
  private static void ready(Browser browser, String button) {
    Eventually.await("the tour comes to " + button)
        .until(() -> {
          WebElement next = browser.element("#next");
          return next.isEnabled() && next.getText().contains(button);
        });
  }
}
