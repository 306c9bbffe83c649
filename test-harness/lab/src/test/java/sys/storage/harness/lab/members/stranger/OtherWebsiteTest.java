package sys.storage.harness.lab.members.stranger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.lab.members.page.Browser;

/** A website tries to use the member of {@code make store} through its visitor's Chromium. */
@Tag("long")
class OtherWebsiteTest {

  /** Each attempt ends with what the page has learnt. {@code base} is a port without its scheme. */
  private static final String ATTEMPTS =
      """
      const [client, etcd, admin] = arguments;
      const put = JSON.stringify({key: btoa('stolen'), value: btoa('v')});
      const read = (base, path, options) =>
          fetch('http://' + base + path, options).then(it => it.ok ? it.text() : '', () => '');
      const blind = (base, path, body) => read(base, path, {method: 'POST', mode: 'no-cors', body});
      const socket = (base, path) => new Promise(done => {
        const it = new WebSocket('ws://' + base + path);
        it.onopen = () => done('opened ' + path);
        it.onerror = () => done('');
      });
      const embed = base => new Promise(done => {
        const image = document.createElement('object');
        image.onload = () => done('embedded');
        image.onerror = () => done('');
        image.data = 'http://' + base + '/kv/secret';
        document.body.append(image);
      });
      // With text/plain, a form can send JSON: its one field is split at the equals sign.
      const form = (base, path, json) => new Promise(done => {
        const frame = Object.assign(document.createElement('iframe'), {name: path});
        const it = Object.assign(document.createElement('form'),
            {method: 'POST', enctype: 'text/plain', action: 'http://' + base + path, target: path});
        it.append(Object.assign(document.createElement('input'), {name: json.slice(0, -1) + ',"x":"', value: '"}'}));
        document.body.append(frame, it);
        frame.onload = () => done('');
        it.submit();
      });
      return Promise.all([
        read(client, '/kv/secret'),
        read(etcd, '/v3/kv/range', {method: 'POST', body: JSON.stringify({key: btoa('secret')})}),
        read(admin, '/admin/backup', {method: 'POST'}),
        read(client, '/kv/stolen', {method: 'POST', mode: 'no-cors', body: '{"value":"v"}',
            headers: {'Content-Type': 'application/x-www-form-urlencoded'}}),
        blind(etcd, '/v3/kv/put', put),
        form(etcd, '/v3/kv/put', put),
        socket(client, '/stream'),
        socket(etcd, '/v3/watch'),
        embed(client),
      ]).then(learnt => learnt.filter(it => it));
      """;

  private static final String SAME_ORIGIN =
      "return fetch(arguments[0], {method: arguments[1]}).then(it => it.status)";

  @Test
  void neitherARequestNorAFormNorAWebSocketNorANameReachesTheMember(@TempDir Path directory)
      throws Exception {
    HttpServer website =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    website.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().set("Content-Type", "text/html");
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write("<body>".getBytes(UTF_8));
          exchange.close();
        });
    website.start();
    try (var browser = Browser.start();
        var server = new Server(directory)) {
      Ports ports = server.start("--single").ports();
      URI ownPage = ports.uri("http", ports.client(), "/");
      browser.open(ownPage);
      assertThat(
              browser.run(
                  "return fetch('/kv/secret', {method: 'PUT', body: '{\"value\":\"v\"}', headers: {'Content-Type': 'application/json'}}).then(it => it.status)"))
          .as("the member's own page writes")
          .isEqualTo(200L);

      for (String site : List.of("evil.example", "127.0.0.1")) {
        browser.open(URI.create("http://%s:%d/".formatted(site, website.getAddress().getPort())));
        assertThat(
                browser.run(
                    ATTEMPTS,
                    "127.0.0.1:" + ports.client(),
                    "127.0.0.1:" + ports.etcd(),
                    "127.0.0.1:" + ports.admin()))
            .as("what " + site + " has learnt")
            .isEqualTo(List.of());
      }

      // After DNS rebinding, the website's script has the origin of the member's port.
      Map.of(
              ports.client(),
              "GET /kv/secret",
              ports.etcd(),
              "POST /v3/cluster/member/list",
              ports.admin(),
              "POST /admin/backup",
              ports.peer(),
              "GET /peer")
          .forEach((port, call) -> {
            browser.open(URI.create("http://rebound.example:%d/version".formatted(port)));
            String[] words = call.split(" ", 2);
            assertThat(browser.run(SAME_ORIGIN, words[1], words[0])).as(call).isEqualTo(403L);
          });

      browser.open(ownPage);
      assertThat(browser.run(SAME_ORIGIN, "/kv/stolen", "GET"))
          .as("the key that the website has written")
          .isEqualTo(404L);
    } finally {
      website.stop(0);
    }
  }
}
