package sys.storage.raft.server.peers.standbylink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.common.base.Throwables;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.eclipse.jetty.client.BytesRequestContent;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.InputStreamResponseListener;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.engine.standby.PrimaryLogPage;
import sys.storage.raft.engine.standby.SnapshotStream;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.HandOver;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.http.RequestBodyReader;
import sys.storage.raft.server.http.jetty.BudgetedThreadPool;
import sys.storage.raft.tls.HttpClients;
import sys.storage.raft.tls.StandbyClientTls;

/**
 * Calls the client port of the primary. Stays with one endpoint until a call fails there. One
 * thread makes the calls, and any thread may abort them. Jetty asks for gzip, and decompresses a
 * response as it is read.
 */
final class HttpPrimaryClient implements PrimaryClient, AutoCloseable {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

  /** The idle timeout. A large page may take longer than this, as long as bytes keep arriving. */
  private static final Duration SILENCE = Duration.ofSeconds(5);

  /** Long enough for the primary to write a large snapshot to a slow volume. */
  private static final Duration SNAPSHOT_SILENCE = Duration.ofMinutes(5);

  private static final int MAX_JSON_BYTES = 4 << 10;

  /** The limit after decompression. A page holds about 1 MiB of entries, or one larger entry. */
  private static final int MAX_PAGE_BYTES = 16 << 20;

  private final PrimaryAccess access;
  private final Optional<UUID> standby;
  private final HttpClient http;
  private int endpoint;
  private volatile Optional<Request> latest = Optional.empty();

  /**
   * @param standby the id of the calling cluster; empty if that cluster is not a standby
   * @throws IOException when the certificates cannot be used
   */
  HttpPrimaryClient(PrimaryAccess access, Optional<UUID> standby) throws IOException {
    this.standby = standby;
    this.access = access;
    this.http =
        HttpClients.client(
            BudgetedThreadPool.ofClient("primary"), StandbyClientTls.context(access));
    http.setConnectTimeout(CONNECT_TIMEOUT.toMillis());
    http.setFollowRedirects(false);
    try {
      http.start();
    } catch (Exception e) { // Jetty declares no narrower type.
      throw new IOException("cannot start a client", e);
    }
    // Jetty's default protocol handlers are removed, because they would report a wrong password as
    // a violation of HTTP.
    http.getProtocolHandlers().clear();
  }

  PrimaryAccess access() {
    return access;
  }

  @Override
  public int endpoints() {
    return access.endpoints().size();
  }

  @FunctionalInterface
  private interface Reader<T> {
    T read(InputStream body) throws IOException;
  }

  @Override
  public PrimaryLogPage read(UUID epoch, long after) throws IOException, InterruptedException {
    Request request =
        request(HttpRoute.STANDBY_LOG)
            .param("epoch", epoch.toString())
            .param("after", Long.toString(after));
    standby.ifPresent(id -> request.param("standby", id.toString()));
    PrimaryLogPage page =
        call(
            request,
            SILENCE,
            body -> {
              try (body) {
                byte[] bytes = body.readNBytes(MAX_PAGE_BYTES + 1);
                if (bytes.length > MAX_PAGE_BYTES) {
                  throw new IOException(
                      "a page of the log exceeds %d bytes. Check that this address belongs to the primary"
                          .formatted(MAX_PAGE_BYTES));
                }
                return PrimaryLogPage.readFrom(
                    new DataInputStream(new ByteArrayInputStream(bytes)));
              }
            });
    if (!page.confirmed()) {
      endpoint++;
    }
    return page;
  }

  @Override
  public Snapshot snapshot() throws IOException, InterruptedException {
    return call(
        request(HttpRoute.STANDBY_SNAPSHOT).method(HttpMethod.POST),
        SNAPSHOT_SILENCE,
        SnapshotStream::read);
  }

  @Override
  public boolean handOver(HandOver handOver) throws IOException, InterruptedException {
    Request request =
        request(HttpRoute.STANDBY_HAND_OVER)
            .method(HttpMethod.POST)
            .body(
                new BytesRequestContent(
                    RequestBodyReader.JSON, Json.MAPPER.writeValueAsBytes(handOver)));
    return call(request, SILENCE, body -> Json.read(small(body), HandOverResponse.class).fenced());
  }

  private static byte[] small(InputStream body) throws IOException {
    try (body) {
      return body.readNBytes(MAX_JSON_BYTES);
    }
  }

  private String address() {
    return access.endpoints().get(Math.floorMod(endpoint, access.endpoints().size()));
  }

  private Request request(HttpRoute route) {
    Request request = http.newRequest(URI.create(address()).resolve(route.path()));
    access
        .login()
        .ifPresent(login ->
            request.headers(all -> all.put(HttpHeader.AUTHORIZATION, login.authorization())));
    return request;
  }

  private <T> T call(Request request, Duration silence, Reader<T> reader)
      throws IOException, InterruptedException {
    var listener = new InputStreamResponseListener();
    latest = Optional.of(request);
    request.idleTimeout(silence.toMillis(), MILLISECONDS).send(listener);
    try {
      Response response = listener.get(silence.plus(CONNECT_TIMEOUT).toMillis(), MILLISECONDS);
      if (response.getStatus() != HttpStatus.OK_200) {
        throw refusal(response.getStatus(), small(listener.getInputStream()));
      }
      return reader.read(listener.getInputStream());
    } catch (ExecutionException | TimeoutException | IOException e) {
      abort();
      String failed = address();
      endpoint++;
      String message = "%s: %s".formatted(failed, why(e));
      throw isAnswer(e) ? new Refused(message) : new IOException(message, e);
    }
  }

  /** A refused certificate proves, like a refused password, that the primary is running. */
  private static boolean isAnswer(Throwable failure) {
    return Throwables.getCausalChain(failure).stream()
        .anyMatch(cause ->
            cause instanceof Refused
                || cause instanceof CertificateException
                || (cause instanceof SSLException
                    && String.valueOf(cause.getMessage()).contains("Received fatal alert")));
  }

  private static String why(Throwable failure) {
    Throwable cause =
        failure instanceof ExecutionException || failure instanceof IOException
            ? Optional.ofNullable(failure.getCause()).orElse(failure)
            : failure;
    return switch (cause) {
      // Jetty's message for an early end is a dump of the whole connection.
      case EOFException _ -> "the connection was closed. Check whether the primary uses TLS";
      case TimeoutException _ -> "no response in time";
      case UnknownHostException _ -> "the host name cannot be resolved";
      case SSLException _ ->
          "TLS failed (%s). Check ca.crt and the names in the primary's certificate"
              .formatted(cause.getMessage());
      default -> Optional.ofNullable(cause.getMessage()).orElseGet(cause::toString);
    };
  }

  /** A response that is not a member's may come from a load balancer that has no member left. */
  private static IOException refusal(int status, byte[] body) {
    try {
      return new Refused(describe(status, Json.read(body, Problem.class).detail()));
    } catch (IOException _) {
      String line = new String(body, UTF_8).lines().findFirst().orElse("");
      return new IOException(describe(status, line.replaceAll("\\p{C}", "")));
    }
  }

  private static String describe(int status, String detail) {
    return switch (status) {
      case HttpStatus.UNAUTHORIZED_401, HttpStatus.FORBIDDEN_403 ->
          "%s. A standby needs a user with the role root".formatted(detail);
      case HttpStatus.NOT_FOUND_404 ->
          "this is not the client port of a release that supports standbys";
      default -> "HTTP %d: %.300s".formatted(status, detail);
    };
  }

  /** Makes the call that is in progress fail. */
  void abort() {
    latest.ifPresent(request -> {
      var _ = request.abort(new IOException("the call was cancelled"));
    });
  }

  @Override
  public void close() throws IOException {
    try {
      http.stop();
    } catch (Exception e) { // Jetty declares no narrower type.
      throw new IOException("cannot stop a client", e);
    }
  }
}
