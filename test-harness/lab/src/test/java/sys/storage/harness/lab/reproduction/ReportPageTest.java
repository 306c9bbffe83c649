package sys.storage.harness.lab.reproduction;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.openqa.selenium.WebElement;
import sys.storage.harness.lab.members.page.Browser;

/** The report in a real browser. */
@Tag("long")
class ReportPageTest {

  @TempDir private Path directory = Path.of("");

  @ParameterizedTest
  @EnumSource(Bug.class)
  void theReportShowsTheConflictTheDiagramAndTheCounterexample(Bug bug) throws IOException {
    RunResult unsafe = ScheduleTest.play(bug, true, Optional.empty(), directory.resolve("u.jsonl"));
    RunResult safe = ScheduleTest.play(bug, false, Optional.empty(), directory.resolve("c.jsonl"));
    Path page = directory.resolve("report.html");
    Files.writeString(page, ReportPage.of(bug.schedule(), unsafe, Optional.of(safe)));

    try (var browser = Browser.start()) {
      browser.open(page);

      browser.assertQuietAndSelfContained();
      assertThat(browser.element("#verdict").getText()).startsWith("violation");
      assertThat(browser.element("#counterexample").isDisplayed()).isTrue();
      assertThat(browser.elements("#small rect.op"))
          .hasSizeBetween(2, 6)
          .allMatch(WebElement::isDisplayed);
      assertThat(browser.elements("svg[aria-label='space-time diagram']"))
          .hasSize(2)
          .allMatch(WebElement::isDisplayed);
      for (boolean dark : List.of(false, true)) {
        browser.look(1200, 1500, dark);
        assertThat(browser.element(".space-time text.step").getCssValue("fill"))
            .isEqualTo(dark ? "rgb(230, 237, 243)" : "rgb(31, 35, 40)");
        assertThat(browser.element("html").getCssValue("background-color"))
            .isEqualTo(dark ? "rgba(13, 17, 23, 1)" : "rgba(255, 255, 255, 1)");
        browser.keepScreenshot("report-" + bug + (dark ? "-dark" : ""));
      }
    }
  }
}
