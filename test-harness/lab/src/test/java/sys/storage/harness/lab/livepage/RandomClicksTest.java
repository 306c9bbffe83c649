package sys.storage.harness.lab.livepage;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sys.storage.harness.lab.members.page.Browser;
import sys.storage.harness.patience.Eventually;
import sys.storage.harness.seeds.TestSeed;

/**
 * Clicks on the teaching page, plays the same clicks in a simulator of its own, and compares what
 * the page says at every moment with that simulator's state.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RandomClicksTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int RUNS = Integer.getInteger("test.runs", 8);
  private static final int CLICKS = 10;
  private static final List<String> BUTTONS =
      List.of(
          "write",
          "write",
          "write",
          "read",
          "read",
          "scale 3",
          "scale 5",
          "cut 2",
          "cut",
          "kill-leader",
          "start");

  /** Visits every moment, and collects the clicks, the marks and the words of both panels. */
  private static final String READ_PAGE =
      """
      const texts = (root, selector) => [...root.querySelectorAll(selector)].map(it => it.textContent.replaceAll("\\u00a0", " "));
      const marks = [...document.querySelectorAll("#marks .list")].map(it => { it.click(); return { at: now, title: it.title }; });
      const views = times.filter(it => it >= played.beginNanos).map(time => {
        go(time);
        return { at: time, panels: [...document.querySelectorAll(".cluster")].map(it => ({
          members: texts(it, ".member:not(.absent)"), claims: texts(it, ".claim > p"), counts: texts(it, ".count"),
          requests: texts(it, ".requests li"), outcome: texts(it, ".outcome")[0], checker: texts(it, ".end")[0] })) };
      });
      return JSON.stringify({ clicks, until: played.endNanos, marks, views });
      """;

  record Page(
      List<SimulatedShow.Press> clicks,
      long until,
      List<PageClaims.Mark> marks,
      List<View> views) {}

  record View(long at, List<PageClaims.Panel> panels) {}

  private PageServer server;
  private Browser browser;

  @BeforeAll
  void start() throws IOException {
    server = new PageServer(0, new SimulatedShow());
    browser = Browser.start();
  }

  @AfterAll
  void stop() {
    if (browser != null) {
      browser.close();
    }
    server.close();
  }

  static IntStream runs() {
    return IntStream.range(0, RUNS);
  }

  @ParameterizedTest
  @MethodSource("runs")
  void eachSentenceAndMarkAgreesWithTheSimulator(int run) throws IOException {
    var random = new SplittableRandom(TestSeed.ofCase(run));
    open();
    // Few random runs would find the moment at which a cut is dangerous.
    if (run % 2 == 0) {
      press("scale 5");
      goToMark(0);
    }
    for (int click = 0; click < CLICKS; click++) {
      if (random.nextInt(5) == 0) {
        click(".gap:nth-of-type(%d) button".formatted(3 + random.nextInt(4)));
      } else {
        press(run % 2 == 0 && click == 0 ? "cut 2" : BUTTONS.get(random.nextInt(BUTTONS.size())));
      }
      switch (random.nextInt(6)) {
        case 0 -> goToMark(random.nextInt(100));
        case 1 -> browser.run("for (let i = 0; i < arguments[0]; i++) forth()", random.nextInt(5));
        case 2 -> {}
        default -> browser.run("go(played.endNanos)");
      }
    }
    var _ = check();
  }

  @Test
  void eachSideIsGivenItsOwnValue() throws IOException {
    open();
    press("scale 5");
    goToMark(0);
    press("write");
    goToMark(0);
    press("cut 2");
    press("write");

    assertThat(check().views().getLast().panels().getFirst().outcome()).contains("is “k = ");
  }

  @Test
  void aCutAloneMakesNoBlueMark() throws IOException {
    open();
    press("write");
    browser.run("go(played.endNanos)");
    press("cut 2");

    assertThat(check().marks()).isEmpty();
  }

  private void open() {
    browser.open(server.address());
    browser.await(".count", "3 of 3");
    browser.element("#leave").click();
    // Time moves only when the test says so, which makes a seed repeat its run.
    browser.run("window.requestAnimationFrame = () => {}");
  }

  private void press(String button) {
    click("[data-press='%s']".formatted(button));
  }

  private void click(String selector) {
    browser.element(selector).click();
    Eventually.await("the simulator answers").until(() -> browser.run("return busy").equals(false));
    assertThat(browser.texts("#message.bad")).isEmpty();
  }

  private void goToMark(int number) {
    browser.run(
        "const all = document.querySelectorAll('#marks .list'); all[arguments[0] % all.length]?.click()",
        number);
  }

  private Page check() throws IOException {
    Page page = JSON.readValue((String) browser.run(READ_PAGE), Page.class);
    List<Click> clicks =
        page.clicks().stream().map(it -> new Click(it.at(), Button.parse(it.press()))).toList();
    try (var stage = new Stage()) {
      List<Stage.Cluster> clusters = stage.play(clicks, page.until()).clusters();
      var marks = new ArrayList<PageClaims.Mark>();
      for (int panel = 0; panel < clusters.size(); panel++) {
        List<Moment> moments = clusters.get(panel).moments();
        marks.addAll(PageClaims.marks(panel == 0 ? "Without" : "With", moments));
        for (View view : page.views()) {
          Moment moment =
              moments.stream().filter(it -> it.frame().atNanos() <= view.at()).toList().getLast();
          String where =
              "seed %d, panel %d at %d after %s"
                  .formatted(TestSeed.VALUE, panel, view.at(), page.clicks());
          new PageClaims(moment, where).check(view.panels().get(panel));
        }
      }
      assertThat(page.marks())
          .as("the blue marks after %s", page.clicks())
          .containsExactlyElementsOf(marks);
    }
    browser.assertQuiet();
    return page;
  }
}
