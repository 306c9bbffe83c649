package sys.storage.harness.lab.livepage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Who gets an answer, and which. */
@Tag("long")
class PageServerTest {

  private static final String NOTHING = "{\"clicks\":[],\"until\":0}";

  private final PageServer server;
  private final URI address;

  PageServerTest() throws IOException {
    server = new PageServer(0, new SimulatedShow());
    address = server.address();
  }

  @AfterEach
  void stop() {
    server.close();
  }

  /** By hand: Java's client does not let a caller name another host. */
  private String ask(String request, String headers, String body) throws IOException {
    try (var socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), address.getPort())) {
      String text =
          "%s HTTP/1.1\r\n%sContent-Length: %d\r\nConnection: close\r\n\r\n%s"
              .formatted(request, headers, body.length(), body);
      socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
      InputStream answer = socket.getInputStream();
      return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private String own() {
    return "Host: 127.0.0.1:%d\r\n".formatted(address.getPort());
  }

  private String play(String headers, String body) throws IOException {
    return ask("POST " + address.getPath() + "play", headers, body);
  }

  @Test
  void thePageIsOneFileThatLoadsNothingFromElsewhere() throws IOException {
    assertThat(ask("GET " + address.getPath(), own(), ""))
        .startsWith("HTTP/1.1 200")
        .contains(
            "What does joint consensus buy you?", "Content-security-policy: default-src 'none'")
        .doesNotContain("@STYLE@", "@SCRIPT@", " src=", "url(", "href=\"http");
  }

  @Test
  void clicksArePlayed() throws IOException {
    String own = own() + "Origin: http://127.0.0.1:%d\r\n".formatted(address.getPort());
    assertThat(play(own, "{\"clicks\":[{\"at\":10000000000,\"press\":\"write\"}],\"until\":0}"))
        .startsWith("HTTP/1.1 200")
        .contains("\"mode\":\"unsafe-no-joint\"", "\"mode\":\"safe\"", "\"reached\":true");
  }

  @Test
  void anotherHostAnotherPageAndAGuessedAddressAreRefused() throws IOException {
    assertThat(play("Host: attacker.example:%d\r\n".formatted(address.getPort()), NOTHING))
        .startsWith("HTTP/1.1 403");
    assertThat(play(own() + "Origin: http://attacker.example\r\n", NOTHING))
        .startsWith("HTTP/1.1 403");
    assertThat(play(own() + "Origin: null\r\n", NOTHING)).startsWith("HTTP/1.1 403");
    assertThat(ask("POST /guess/play", own(), NOTHING))
        .startsWith("HTTP/1.1 404")
        .contains("open the whole address");
    assertThat(ask("GET /", own(), "")).startsWith("HTTP/1.1 404");
  }

  @Test
  void unreadableInputIsRefusedWithTheReason() throws IOException {
    assertThat(play(own(), "{")).startsWith("HTTP/1.1 400").contains("cannot be read");
    assertThat(play(own(), "null")).startsWith("HTTP/1.1 400");
    assertThat(play(own(), "{\"clicks\":[null],\"until\":0}")).startsWith("HTTP/1.1 400");
    assertThat(play(own(), "{\"clicks\":[{\"at\":1,\"press\":\"<b>\"}],\"until\":0}"))
        .startsWith("HTTP/1.1 400")
        .contains("'<b>' is no button", "Content-type: text/plain");
    assertThat(play(own(), " ".repeat(100_001))).startsWith("HTTP/1.1 413");
  }

  @Test
  void aTakenPortIsToldWithTheNextStep() {
    assertThatThrownBy(() -> new PageServer(address.getPort(), new SimulatedShow()).close())
        .isInstanceOf(IOException.class)
        .hasMessageContaining("port %d of 127.0.0.1 is in use".formatted(address.getPort()))
        .hasMessageContaining("--port");
  }
}
