package sys.storage.harness.lab.livepage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.lab.members.page.Browser;
import sys.storage.harness.patience.Eventually;

/** The page of a real member, paris, while its cluster is healthy and while it is not. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
class MemberPageTest {

  private static final String MARKUP = "<b id=bad>x</b>";
  private static final String HEALTHY = "✓ 3 of 3 members: a majority";

  /** The page needs less than three seconds. The rest is for a busy machine. */
  private static final Duration SOON = Duration.ofSeconds(8);

  private static final Duration RECOVERY = Duration.ofSeconds(60);

  private Browser browser;
  private ThreeCities cluster;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    cluster = new ThreeCities(directory);
    browser = Browser.start();
    cluster.form();
  }

  @BeforeEach
  void open() {
    browser.open(cluster.page());
    awaitHealth();
  }

  @AfterEach
  void repair() throws Exception {
    cluster.heal();
    cluster.signal("CONT", "paris", "berlin", "oslo");
  }

  @AfterAll
  void stop() {
    if (browser != null) {
      browser.close();
    }
    cluster.close();
  }

  private void awaitHealth() {
    Eventually.await("a leader with two followers is drawn")
        .atMost(RECOVERY)
        .until(() ->
            browser.texts(".member.leader").size() == 1
                && browser.texts(".member.follower").size() == 2
                && browser.texts(".count").equals(List.of(HEALTHY)));
  }

  private void awaitSilence(int members) {
    Eventually.await(members + " members are drawn as silent")
        .atMost(SOON)
        .until(() -> browser.texts(".member.silent").size() == members);
  }

  @Test
  void membersHaveTheirNamesAndKeysAreWholeText() throws Exception {
    String japanese = "鍵".repeat(100);
    put(japanese, "v");
    put("k", MARKUP);

    Eventually.await("each log shows the write")
        .until(() ->
            browser.texts(".entry.value:not(.open)").stream()
                    .filter(("k = " + MARKUP)::equals)
                    .count()
                == 3);
    assertThat(browser.elements("#bad")).isEmpty();
    assertThat(browser.texts(".entry.value")).contains("鍵".repeat(64) + "… = v");
    assertThat(browser.texts(".member .name")).containsExactly("berlin", "oslo", "paris");
    assertThat(browser.element(".claims").getText())
        .containsPattern("Member [a-z]+ is leader.*\\{berlin,oslo,paris}");
    assertThat(browser.element("#login").isDisplayed()).isFalse();
    browser.keepScreenshots("member");
  }

  @Test
  void theHistoryOfNewKeysIsExplained() throws Exception {
    put("new", "v");
    browser.element("#count").click();

    browser.await("#tables p", "a small record of each");
  }

  @Test
  void aSilentMajorityIsShownAndAReloadDoesNotShowItAgain() throws Exception {
    cluster.signal("STOP", "berlin", "oslo");
    awaitSilence(2);
    assertThat(browser.texts(".reached")).isEmpty();
    assertThat(browser.element(".outcome").getText())
        .contains("No leader with a majority answers", "no answer from berlin, oslo");
    browser.keepScreenshots("member-alone");
    // Meanwhile paris asks for votes again and again.
    Eventually.await("the notices keep the silence")
        .during(Duration.ofSeconds(3))
        .until(() ->
            browser.texts(".requests li").stream()
                    .filter(it -> it.endsWith("does not answer"))
                    .count()
                == 2);

    cluster.signal("CONT", "berlin", "oslo");
    awaitHealth();
    try (var second = Browser.start()) {
      assertOpensAtThePresent(second);
      assertOpensAtThePresent(browser);
    }
  }

  /** The other browser keeps the member's feed open, and with it the frames of the outage. */
  private void assertOpensAtThePresent(Browser viewer) {
    viewer.open(cluster.page());
    viewer.await(".count", HEALTHY);
    assertThat(
            viewer.run(
                "return moments.flatMap(it => it.frame.members).filter(it => it.part === 'SILENT').length"))
        .as("silent members in all that the page has received")
        .isEqualTo(0L);
  }

  @Test
  void aPartitionIsShownWithoutAClaimAboutTheOtherSide() throws IOException {
    cluster.isolate("paris");
    awaitSilence(2);
    assertThat(browser.texts(".reached")).isEmpty();
    assertThat(browser.element(".outcome").getText()).contains("perhaps still working");

    cluster.heal();
    awaitHealth();
    cluster.isolate("oslo");
    awaitSilence(1);
    browser.await(RECOVERY, ".reached .count", "✓ 2 of 3 members: a majority");
    browser.await(".outcome", "No answer from oslo");
    browser.look(1000, 640, false);
    browser.keepScreenshot("member-lost"); // The manual's picture.
  }

  @Test
  void thePageClaimsNothingWhileItsOwnMemberHangs() throws Exception {
    String time = browser.element("#clock").getText();
    Eventually.await("the clock of an idle cluster runs")
        .until(() -> !browser.element("#clock").getText().equals(time));

    cluster.signal("STOP", "paris");
    awaitSilence(1);
    assertThat(browser.element("#message").getText()).contains("not responding");
    assertThat(browser.element(".outcome").getText()).contains("unknown", "paris does not answer");
    assertThat(browser.texts(".count, .member.leader, .member.follower")).isEmpty();
    browser.keepScreenshots("member-hangs");

    cluster.signal("CONT", "paris");
    awaitHealth();
    assertThat(browser.element("#message").getText()).isEmpty();
  }

  @Test
  void aMemberThatIsDownWhenThePageOpensHasItsLabel() throws Exception {
    cluster.signal("KILL", "paris", "oslo");
    awaitSilence(1);
    cluster.start("paris");
    browser.await(RECOVERY, ".reached .count", "✓ 2 of 3 members: a majority");

    browser.open(cluster.page());
    awaitSilence(1);
    assertThat(browser.texts(".member.silent").getFirst()).contains("no answer", "oslo");

    cluster.start("oslo");
    awaitHealth();
    browser.element("#before").click();
    assertThat(browser.element("#self").getText()).contains("in the past");
    browser.element("#play").click();
    assertThat(browser.element("#self").getText()).isEqualTo("As seen by member paris.");
  }

  private void put(String key, String value) throws IOException, InterruptedException {
    try (var http = HttpClient.newHttpClient()) {
      var request =
          HttpRequest.newBuilder(
                  cluster.page().resolve("/kv/" + URLEncoder.encode(key, StandardCharsets.UTF_8)))
              .header("Content-Type", "application/octet-stream")
              .PUT(BodyPublishers.ofString(value));
      assertThat(http.send(request.build(), BodyHandlers.ofString()).statusCode()).isEqualTo(200);
    }
  }
}
