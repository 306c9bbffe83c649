package sys.storage.harness.lab.livepage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import sys.storage.harness.lab.members.page.Browser;
import sys.storage.harness.testbed.laboratory.LabHome;
import sys.storage.harness.testbed.laboratory.LocalMembers;

/** The page of a member whose cluster has users. */
@Tag("long")
class SignInTest {

  private static final Path NODE = Path.of(System.getProperty("project.root"), "bin", "raft-node");
  private static final String PASSWORD = "grüne Äpfel: 林檎";

  @Test
  void aViewerMistypesSignsInChangesTheUserAndSignsOut(@TempDir Path directory) throws Exception {
    try (var browser = Browser.start();
        var members =
            new LocalMembers(List.of(NODE.toString()), new LabHome(directory.resolve("members")))) {
      LocalMembers.Node node = members.start(_ -> Map.of(), 1).getFirst();
      addUsersAndKeys(node.etcd());
      browser.open(node.api());
      browser.await("#viewer", "You are not signed in");
      assertThat(browser.texts(".entry")).doesNotContain("a = 1", "b = 2");

      browser.element("#change-user").click();
      signIn(browser, "alice", "wrong");
      browser.await("#viewer", "The user name or password is wrong.");
      browser.await(".count", "✓ 1 of 1");
      browser.keepScreenshots("member-refused");

      browser.element("#password").sendKeys(PASSWORD + Keys.ENTER);
      browser.await("#viewer", "Signed in as alice. Keys that this user may not read are hidden.");
      assertThat(browser.texts(".entry")).contains("a = 1").doesNotContain("b = 2");
      assertThat(browser.element("#count").isEnabled()).isFalse();

      browser.element("#change-user").click();
      signIn(browser, "root", PASSWORD);
      browser.await("#viewer", "Signed in as root.");
      assertThat(browser.texts(".entry")).contains("a = 1", "b = 2");
      browser.element("#count").click();
      browser.await("#counted", "All keys at revision");

      browser.element("#sign-out").click();
      browser.await("#viewer", "You are not signed in");
      browser.element("#before").click();
      assertThat(browser.texts(".entry")).isNotEmpty().doesNotContain("a = 1", "b = 2");
      assertThat(browser.element("#tables").getText()).isEmpty();
      browser.assertQuiet();
    }
  }

  private static void signIn(Browser browser, String user, String password) {
    browser.element("#user").sendKeys(user);
    browser.element("#password").sendKeys(password + Keys.ENTER);
  }

  /** Alice may read the key a, and not b. The gateway takes keys and values in base64. */
  private static void addUsersAndKeys(URI etcd) throws IOException, InterruptedException {
    String calls =
        """
        auth/user/add {"name": "root", "password": "%1$s"}
        auth/user/grant {"user": "root", "role": "root"}
        auth/user/add {"name": "alice", "password": "%1$s"}
        auth/role/add {"name": "reader"}
        auth/role/grant {"name": "reader", "perm": {"permType": "READ", "key": "YQ=="}}
        auth/user/grant {"user": "alice", "role": "reader"}
        kv/put {"key": "YQ==", "value": "MQ=="}
        kv/put {"key": "Yg==", "value": "Mg=="}
        auth/enable {}
        """
            .formatted(PASSWORD);
    try (var http = HttpClient.newHttpClient()) {
      for (String call : calls.lines().toList()) {
        String[] parts = call.split(" ", 2);
        var request =
            HttpRequest.newBuilder(etcd.resolve("/v3/" + parts[0]))
                .version(HttpClient.Version.HTTP_1_1)
                .POST(BodyPublishers.ofString(parts[1]));
        var answer = http.send(request.build(), BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
      }
    }
  }
}
