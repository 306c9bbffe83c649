package sys.storage.harness.lab.members.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.WebElement;
import sys.storage.harness.linearizability.Checker;
import sys.storage.harness.linearizability.history.History;
import sys.storage.harness.linearizability.history.HistoryBuilder;
import sys.storage.harness.linearizability.model.KeyValue;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.linearizability.model.KeyValue.Output;
import sys.storage.harness.linearizability.picture.Annotation;
import sys.storage.harness.linearizability.picture.HistoryPage;

/** What the checker shows of a history, as somebody sees it who opens the page. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class HistoryPageTest {

  private static final String STRANGE = "</script><b id=\"evil\">";
  private static final int OTHER_OPERATIONS = 40;

  @TempDir private Path directory = Path.of("");
  private Optional<Browser> started = Optional.empty();

  @BeforeAll
  void start() {
    started = Optional.of(Browser.start());
  }

  @AfterAll
  void stop() {
    started.ifPresent(Browser::close);
  }

  private Browser browser() {
    return started.orElseThrow();
  }

  private void open(History<Input, Output> history) throws IOException {
    var model = new KeyValue();
    var annotations =
        List.of(
            new Annotation("leader", 0, 40, "demo-0"),
            new Annotation("leader", 40, 100, "demo-2"),
            new Annotation("faults", 35, 60, "demo-0,demo-1 | demo-2,demo-3,demo-4"));
    Path page = directory.resolve("page.html");
    var verdict = new Checker<>(model).check(history);
    Files.writeString(page, HistoryPage.of("an example", model, history, verdict, annotations));
    browser().open(page);
  }

  /** An acknowledged write that a later read does not find, among others of another key. */
  private static History<Input, Output> lostWrite() {
    HistoryBuilder<Input, Output> history = History.builder();
    for (int i = 0; i < OTHER_OPERATIONS; i++) {
      history.invoke("bob", new Input.Put("other", "v" + i), 2L * i);
      history.ok("bob", new Output.Done(), 2L * i + 1);
    }
    history.invoke("alice", new Input.Put("k", STRANGE), 10);
    history.ok("alice", new Output.Done(), 20);
    history.invoke("eve", new Input.Put("k", "perhaps"), 30);
    history.info("eve", "the connection broke", 40);
    history.invoke("carol", new Input.Get("k"), 70);
    history.ok("carol", new Output.Value(Optional.empty()), 80);
    return history.build();
  }

  @Test
  void theCounterexampleIsInFrontWithTheReasonWhyNoOrderExists() throws IOException {
    open(lostWrite());

    assertThat(browser().element("#verdict").getText())
        .isEqualTo("violation: the operations on the key “k” are not linearizable");
    assertThat(browser().element("#verdict").getCssValue("color"))
        .isNotEqualTo(browser().element("h1").getCssValue("color"));
    assertThat(browser().element("#legend").getText())
        .contains("write", "read", "fits in no order");
    assertThat(browser().texts("#small .tick")).contains("20", "40", "60");
    assertThat(browser().element("#counterexample").isDisplayed()).isTrue();
    assertThat(browser().element("#smallest").getText()).startsWith("The counterexample: 2 of ");
    assertThat(browser().elements("#small rect.op")).hasSize(2).allMatch(WebElement::isDisplayed);
    assertThat(browser().texts("#candidates td")).isNotEmpty().noneMatch(String::isBlank);
    assertThat(browser().element("#small").getLocation().y)
        .isLessThan(browser().element("#whole").getLocation().y);
    browser().keepScreenshots("history");
    browser().assertQuietAndSelfContained();
  }

  @Test
  void whateverTheValuesHoldIsText() throws IOException {
    open(lostWrite());

    assertThat(browser().elements("#evil")).isEmpty();
    assertThat(browser().texts("#small text")).anyMatch(text -> text.contains(STRANGE));
    browser().assertQuietAndSelfContained();
  }

  @Test
  void leadersAndFaultsHaveLanesAndAKeyCanBeChosen() throws IOException {
    open(lostWrite());
    assertThat(browser().texts("#whole text"))
        .contains("leader", "faults", "alice", "bob", "eve", "demo-2");
    int all = browser().elements("#whole rect.op").size();

    browser().element("#key").sendKeys("k");

    assertThat(browser().elements("#whole rect.op")).hasSize(all - OTHER_OPERATIONS);
    assertThat(browser().texts("#whole text")).doesNotContain("bob");
    assertThat(browser().elements("#whole line.open"))
        .as("a write whose outcome is unknown goes on")
        .hasSize(1);
    browser().assertQuietAndSelfContained();
  }

  @Test
  void theWheelZoomsAndShowAllShowsEverythingAgain() throws IOException {
    open(lostWrite());
    int all = browser().elements("#whole rect.op").size();

    for (int i = 0; i < 12; i++) {
      browser()
          .run(
              "const box = arguments[0].getBoundingClientRect();"
                  + "arguments[0].dispatchEvent(new WheelEvent('wheel', {deltaY: -1,"
                  + " clientX: box.left + box.width / 4, clientY: box.top + 5, cancelable: true}))",
              browser().element("#whole"));
    }
    assertThat(browser().elements("#whole rect.op")).hasSizeBetween(1, all / 2);

    browser().element("#all").click();
    assertThat(browser().elements("#whole rect.op")).hasSize(all);
    browser().assertQuietAndSelfContained();
  }

  @Test
  void aHistoryWithoutAViolationShowsNoCounterexample() throws IOException {
    HistoryBuilder<Input, Output> history = History.builder();
    history.invoke("alice", new Input.Put("k", "v"), 1);
    history.ok("alice", new Output.Done(), 2);
    open(history.build());

    assertThat(browser().element("#verdict").getText()).isEqualTo("linearizable");
    assertThat(browser().element("#counterexample").isDisplayed()).isFalse();
    assertThat(browser().element("body").getText()).doesNotContain("counterexample");
    browser().assertQuietAndSelfContained();
  }

  @Test
  void anAnswerThatTheCounterexampleIgnoresIsExplained() throws IOException {
    HistoryBuilder<Input, Output> history = History.builder();
    put(history, "alice", "old", 0, 10);
    put(history, "bob", "new", 20, 200);
    get(history, "new", 40, 60);
    get(history, "old", 80, 100);
    open(history.build());

    assertThat(browser().texts("#small text"))
        .contains("put x=new (answer ignored)")
        .noneMatch(it -> it.contains("unknown"));
    assertThat(browser().element("#ignored").getText())
        .contains("“put x=new” of client bob was answered at 200");
    browser().keepScreenshots("history-ignored");
  }

  @Test
  void theCounterexampleIsDrawnAmongAnyNumberOfOperations() throws IOException {
    HistoryBuilder<Input, Output> history = History.builder();
    for (int i = 0; i < 6_000; i++) {
      put(history, "alice", "v" + i, 10L * i, 10L * i + 5);
    }
    get(history, "v5998", 60_000, 60_005);
    open(history.build());

    assertThat(browser().elements("#whole rect.blocked")).hasSize(1);
    assertThat(browser().texts("#whole rect.member"))
        .hasSameSizeAs(browser().texts("#small rect.op"));
    assertThat(browser().element("#shown").getText()).contains("6,001", "One in 2 is drawn");
  }

  @Test
  void longTextsAndNanosecondsSince1970StayReadable() throws IOException {
    long time = 1_790_000_000_123_456_789L;
    String client = "a-client-with-a-rather-long-name";
    HistoryBuilder<Input, Output> history = History.builder();
    put(history, client, "v".repeat(300), time, time + 2);
    get(history, "w".repeat(300), time + 4, time + 6);
    open(history.build());

    browser().keepScreenshots("history-long");
    assertThat(browser().texts("#whole text")).contains(client, "time after %d →".formatted(time));
    assertThat(browser().run("return tipOf(data.operations[1])").toString())
        .contains("called %d, answered %d".formatted(time + 4, time + 6));
    assertThat(
            browser()
                .run(
                    "return [...document.querySelectorAll('svg text')].map(it => it.getBBox()).filter(it => it.x < 0 || it.x + it.width > byId('whole').clientWidth).length"))
        .as("labels that are cut")
        .isEqualTo(0L);
  }

  private static void put(
      HistoryBuilder<Input, Output> history, String client, String value, long call, long end) {
    history.invoke(client, new Input.Put("x", value), call);
    history.ok(client, new Output.Done(), end);
  }

  private static void get(
      HistoryBuilder<Input, Output> history, String value, long call, long end) {
    history.invoke("carol", new Input.Get("x"), call);
    history.ok("carol", new Output.Value(Optional.of(value)), end);
  }
}
