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
      assertThat(texts(browser, LEFT + ".member.leader b")).hasSize(2);
      assertThat(texts(browser, LEFT + ".reached .count"))
          .containsExactly("✓ 2 of 3 members: a majority", "✓ 3 of 5 members: a majority");
      assertThat(texts(browser, LEFT + ".missed")).isEmpty();
      assertThat(texts(browser, RIGHT + ".member.leader b")).hasSize(1);
      assertThat(texts(browser, RIGHT + ".missed .count"))
          .containsExactly("✗ 1 of 3 in the old list: needs 2");
      assertThat(browser.element(RIGHT + ".requests").getText())
          .contains("Write k = c: waiting for an answer on member 2's side");
      assertThat(browser.element(RIGHT + ".claims").getText())
          .contains("{2,3,4} cannot elect a leader");
      assertThat(browser.element(LEFT + ".end").getText())
          .isEqualTo("Checker: no client has seen a contradiction yet");
      assertThat(texts(browser, LEFT + ".end .yes")).isEmpty();
      assertThat(browser.run("return document.activeElement.id")).isEqualTo("next");
      keepScreenshots(browser);

      next(browser, "Read on both sides of the cut");
      ready(browser, "Heal the network");
      assertThat(browser.element(LEFT + ".outcome").getText())
          .contains("read b from member 0", "read c from member 2");
      assertResultsAreInView(browser);
      browser.keepScreenshot("live-read"); // The README's picture.

      next(browser, "Heal the network");
      ready(browser, "Repeat the tour");
      assertThat(browser.element("#place").getText()).isEqualTo("End of the tour");
      assertThat(browser.element(LEFT + ".outcome").getText()).contains("A write is lost");
      assertThat(browser.element(LEFT + ".end .no").getText()).contains("no order");
      assertThat(browser.element(RIGHT + ".end .yes").getText()).contains(": linearizable");
      assertThat(browser.element(RIGHT + ".requests").getText())
          .contains("Write k = c: member 0 says “written”");
      assertResultsAreInView(browser);
      browser.keepScreenshot("live-end");
      browser.assertQuiet();
    }
  }

  private static void assertResultsAreInView(Browser browser) {
    browser.look(1400, 900, false);
    assertThat(
            browser.run(
                "return [...document.querySelectorAll('.end')].every(it =>"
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

  private static List<String> texts(Browser browser, String selector) {
    return browser.elements(selector).stream().map(WebElement::getText).toList();
  }

  private static void keepScreenshots(Browser browser) throws IOException {
    browser.keepScreenshot("live-wide-light");
    browser.look(1280, 1000, true);
    browser.keepScreenshot("live-wide-dark");
    browser.look(390, 2200, true);
    browser.keepScreenshot("live-narrow-dark");
    browser.look(390, 2200, false);
    browser.keepScreenshot("live-narrow-light");
    assertThat(
            browser.run(
                "const page = document.scrollingElement; return page.scrollWidth -"
                    + " page.clientWidth"))
        .as("how far a narrow page scrolls sideways")
        .isEqualTo(0L);
    browser.look(1280, 1000, false);
  }
}
