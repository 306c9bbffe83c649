package sys.storage.raft.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;

/** Every connection of these tests ends at a proxy on the loopback address. */
class ProxyTest {
  private static final Duration SILENCE = Duration.ofMinutes(1);

  /** The Base64 form of {@code user:p@ss+}. */
  private static final String LOGIN = "Proxy-Authorization: Basic dXNlcjpwQHNzKw==";

  private final ServerSocket proxy = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
  private final List<String> admitted = new CopyOnWriteArrayList<>();

  ProxyTest() throws IOException {}

  @AfterEach
  void close() throws IOException {
    proxy.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          .svc; minio.store.svc; true
          *.svc; minio.store.svc; true
          other, SVC; minio.store.svc; true
          minio.*; minio.store.svc; true
          *; minio.store.svc; true
          minio.store.svc:443; minio.store.svc; true
          minio.store.svc:9000; minio.store.svc; false
          ore.svc; minio.store.svc; false
          10.0.0.0/8; minio.store.svc; false
          10.96.0.0/12; 10.111.0.1:9000; true
          10.96.0.0/12; 10.112.0.1; false
          fd00::/8; [fd00::1]; true
          fd00::1; [fd00::1]:9000; true
          """)
  void noProxyTakesTheUsualSpellings(String exceptions, String host, boolean direct)
      throws IOException {
    var variables = new ProxyVariables(Map.of("https_proxy", "proxy:3128", "NO_PROXY", exceptions));

    assertThat(variables.toward(URI.create("https://" + host)).isEmpty()).isEqualTo(direct);
  }

  @Test
  void anInvalidProxyIsReportedWithoutItsPassword() {
    var variables = new ProxyVariables(Map.of("HTTPS_PROXY", "http://user:hidden@proxy:port"));

    assertThatThrownBy(() -> variables.toward(URI.create("https://store")))
        .hasMessageContaining("HTTPS_PROXY")
        .hasMessageNotContaining("hidden");
  }

  @Test
  void aPlainRequestCarriesTheLogin() throws IOException {
    var request =
        SdkHttpRequest.builder().method(SdkHttpMethod.GET).uri("http://127.0.0.1:1/bucket").build();
    try (SdkHttpClient client =
        BucketConnections.of(Optional.empty(), SILENCE, Map.of("HTTP_PROXY", startProxy()))) {
      client.prepareRequest(HttpExecuteRequest.builder().request(request).build()).call();
    }

    assertThat(admitted).containsExactly("GET http://127.0.0.1:1/bucket HTTP/1.1");
  }

  @Test
  void theTokenServiceIsCalledThroughTheProxyAndNamedInTheError(@TempDir Path root)
      throws IOException {
    Map<String, String> environment =
        Map.of(
            "HTTPS_PROXY",
            startProxy(),
            "AWS_ROLE_ARN",
            "role",
            "AWS_WEB_IDENTITY_TOKEN_FILE",
            Files.writeString(root.resolve("token"), "token").toString());
    var options =
        new BucketStore.Options(
            "bucket",
            "",
            Optional.of(URI.create("http://127.0.0.1:1")),
            "us-east-1",
            Optional.empty(),
            false);
    System.setProperty("aws.endpointUrlSts", "https://127.0.0.1:2");
    try (var store =
        new BucketStore(options, Credentials.find("us-east-1", SILENCE, environment), SILENCE)) {
      assertThatThrownBy(() -> store.size("file"))
          .isInstanceOf(StoreException.class)
          .hasMessageStartingWith("the token service");
    } finally {
      System.clearProperty("aws.endpointUrlSts");
    }

    assertThat(admitted).containsOnly("CONNECT 127.0.0.1:2 HTTP/1.1");
  }

  private String startProxy() {
    Thread.ofVirtual().start(this::demandLoginAndRefuse);
    return "http://user:p%40ss+@127.0.0.1:" + proxy.getLocalPort();
  }

  private void demandLoginAndRefuse() {
    while (!proxy.isClosed()) {
      try (Socket client = proxy.accept()) {
        List<String> head =
            new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8))
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .toList();
        String status = "407 Login\r\nProxy-Authenticate: Basic realm=\"proxy\"";
        if (head.stream().anyMatch(LOGIN::equalsIgnoreCase)) {
          admitted.add(head.getFirst());
          status = "502 Bad Gateway";
        }
        client
            .getOutputStream()
            .write(
                ("HTTP/1.1 " + status + "\r\nConnection: close\r\nContent-Length: 0\r\n\r\n")
                    .getBytes(UTF_8));
      } catch (IOException _) {
        // The client or the test has ended.
      }
    }
  }
}
