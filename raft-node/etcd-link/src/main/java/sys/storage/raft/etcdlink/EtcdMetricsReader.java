package sys.storage.raft.etcdlink;

import com.google.common.primitives.Doubles;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.engine.standby.etcd.EtcdClient;

/** Reads from an older etcd's HTTP pages what its gRPC API does not tell. Thread-safe. */
final class EtcdMetricsReader implements AutoCloseable {
  private static final String REVISION = "etcd_debugging_auth_revision ";
  private static final String APPLIED = "etcd_server_proposals_applied_total ";
  private static final String QUOTA = "etcd_server_quota_backend_bytes ";
  private static final int MAX_PAGE_BYTES = 4 << 20;
  private static final int V2_START_BYTES = 64;
  private static final int ATTEMPTS = 5;
  private static final long PAUSE_MILLIS = 20;

  private final SSLContext tls;
  private Optional<HttpClient> http = Optional.empty();

  /** Whether etcd has shown the metric before. If so, its absence is a failure. */
  private volatile boolean hasMetric;

  EtcdMetricsReader(SSLContext tls) {
    this.tls = tls;
  }

  /** Reads the state of authentication from a member of etcd, which must have caught up. */
  EtcdClient.AuthState authState(EtcdConnection connection)
      throws IOException, InterruptedException {
    OptionalLong revision = revision(connection);
    // This comes last, so that an etcd that has just stopped does not pass for one without metrics.
    return new EtcdClient.AuthState(isEnabled(connection), revision);
  }

  /** Returns the quota in bytes, which is negative if etcd has none. */
  OptionalLong quota(EtcdConnection connection) throws InterruptedException {
    return value(metrics(connection), QUOTA);
  }

  /**
   * Returns whether the v2 API lists a key, or asks for a login. Only the start of the list is
   * read.
   *
   * @throws IOException if there is no answer
   */
  boolean hasV2Keys(EtcdConnection connection) throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create(connection.url()).resolve("/v2/keys/"))
            .timeout(connection.silence())
            .build();
    HttpResponse<InputStream> answer =
        http().send(request, HttpResponse.BodyHandlers.ofInputStream());
    try (InputStream list = answer.body()) {
      return answer.statusCode() == HttpURLConnection.HTTP_UNAUTHORIZED
          || (answer.statusCode() == HttpURLConnection.HTTP_OK
              && new String(list.readNBytes(V2_START_BYTES), StandardCharsets.ISO_8859_1)
                  .contains("\"nodes\":"));
    }
  }

  private static boolean isEnabled(EtcdConnection connection)
      throws CallFailure, InterruptedException {
    try {
      connection.readWithoutToken();
      // The certificate may have allowed the read. A login is conclusive, but etcd logs its
      // failure.
      return connection.logIn("", "").isPresent();
    } catch (CallFailure failure) {
      if (failure.needsLogin() || failure.says("authentication failed")) {
        return true;
      }
      throw failure;
    }
  }

  private OptionalLong revision(EtcdConnection connection)
      throws IOException, InterruptedException {
    long applied = connection.status().getRaftAppliedIndex();
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      String page = metrics(connection);
      OptionalLong revision = value(page, REVISION);
      if (revision.isEmpty()) {
        break;
      }
      hasMetric = true;
      // Behind a Service, the page may come from another member, which may lag.
      if (value(page, APPLIED).orElse(0) >= applied) {
        return revision;
      }
      Thread.sleep(PAUSE_MILLIS << attempt);
    }
    if (hasMetric) {
      close();
      throw new PrimaryClient.Refused(
          connection.url()
              + ": /metrics does not show the current revision of the users: check etcd with `etcdctl endpoint status`");
    }
    return OptionalLong.empty();
  }

  /** Returns an empty page if the endpoint serves none. */
  private String metrics(EtcdConnection connection) throws InterruptedException {
    var request = HttpRequest.newBuilder(URI.create(connection.url()).resolve("/metrics")).build();
    var text =
        HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofString(), MAX_PAGE_BYTES);
    CompletableFuture<HttpResponse<String>> page = http().sendAsync(request, text);
    try {
      return page.get(connection.silence().toNanos(), TimeUnit.NANOSECONDS).body();
    } catch (ExecutionException | TimeoutException _) {
      return "";
    } finally {
      page.cancel(true);
    }
  }

  static OptionalLong value(String page, String prefix) {
    return page.lines()
        .filter(line -> line.startsWith(prefix))
        .flatMap(line -> Stream.ofNullable(Doubles.tryParse(line.substring(prefix.length()))))
        .mapToLong(Double::longValue)
        .findFirst();
  }

  private synchronized HttpClient http() {
    if (http.isEmpty()) {
      http =
          Optional.of(
              HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(tls).build());
    }
    return http.orElseThrow();
  }

  /** Closes the connections. A later read opens new ones. */
  @Override
  public synchronized void close() {
    http.ifPresent(HttpClient::shutdownNow);
    http = Optional.empty();
  }
}
