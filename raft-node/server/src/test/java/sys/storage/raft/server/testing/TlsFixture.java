package sys.storage.raft.server.testing;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import sys.storage.raft.tls.TestAuthority;

/** An authority, and a cluster of nodes in this process that have its certificates. */
public final class TlsFixture implements AutoCloseable {

  /** Where all nodes of a test are. */
  public static final String HOST = "127.0.0.1";

  public final TestAuthority authority = new TestAuthority("cluster");
  public final TestCluster cluster;

  /** Trusts the authority, and shows no certificate. */
  public final SSLContext trust;

  private final Path root;
  private final HttpClient http;

  /** Shows a member's certificate, which an admin port without a secret asks for. */
  private final HttpClient administrator;

  public TlsFixture(Path root) throws IOException {
    this.root = root;
    this.cluster = new TestCluster(root);
    this.trust = authority.trusting(root);
    this.http = http(trust);
    this.administrator = http(authority.showing(root, authority.issue(HOST)));
  }

  public static HttpClient http(SSLContext tls) {
    return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(tls).build();
  }

  public Path directory(String name) {
    return root.resolve("tls-" + name);
  }

  /** Gives a node a new certificate; it speaks TLS from its next start on. */
  public void give(String name, String mode) throws IOException {
    authority.write(directory(name), authority.issue(HOST), mode);
    cluster.addresses().speakTls(name, directory(name), administrator);
  }

  /**
   * @param headers names and values in turn
   */
  public HttpResponse<String> put(URI uri, String value, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri)
            .timeout(Duration.ofMinutes(2))
            .header("Content-Type", "application/octet-stream")
            .PUT(BodyPublishers.ofString(value));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return http.send(request.build(), BodyHandlers.ofString());
  }

  public HttpResponse<String> get(URI uri) throws IOException, InterruptedException {
    return get(http, uri);
  }

  public static HttpResponse<String> get(HttpClient http, URI uri)
      throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(uri).timeout(Duration.ofMinutes(2)).build(),
        BodyHandlers.ofString());
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}
