package sys.storage.raftcluster.operator.process.clients;

import java.io.IOException;
import java.net.InetAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import javax.net.ssl.SSLContext;
import sys.storage.raftcluster.operator.process.turns.Turns;

/**
 * The connections to the members of all clusters. They share one HTTP client, because each client
 * has a thread.
 *
 * <p>That client reuses a connection for any call to the same address, but a pod's address can pass
 * to another cluster. A call must never use a connection that was verified for another member, or
 * one cluster's secret could reach another's pod. So each address belongs to one member until its
 * connections have expired, and other calls to it get a client of their own. Thread-safe.
 */
final class MemberConnections implements AutoCloseable {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

  /** Twice the time for which the JDK keeps an idle connection. */
  private static final Duration CLAIM_LASTS =
      Duration.ofSeconds(2 * Long.getLong("jdk.httpclient.keepalive.timeout", 30));

  /** A status has a few kilobytes. It stays in memory, and a cluster's owner chooses the image. */
  private static final long MOST_STATUS_BYTES = 128 << 10;

  private static final ThreadFactory THREADS = Thread.ofVirtual().factory();

  private final Map<InetAddress, Claim> claims = new ConcurrentHashMap<>();
  private final HttpClient shared = client(new ContextByAddress(this::contextAt));

  private record Claim(SSLContext context, long usedAt) {}

  private static HttpClient client(SSLContext context) {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(CONNECT_TIMEOUT)
        .followRedirects(HttpClient.Redirect.NEVER)
        .executor(task -> THREADS.newThread(task).start())
        .sslContext(context)
        .build();
  }

  /** Returns a client for one address. The context is empty for calls in plain text. */
  HttpClient to(String address, Optional<SSLContext> context) {
    return new SendingClient(shared) {
      @Override
      public <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> body)
          throws IOException, InterruptedException {
        HttpResponse.BodyHandler<T> limited =
            request.uri().getPath().endsWith("/status")
                ? HttpResponse.BodyHandlers.limiting(body, MOST_STATUS_BYTES)
                : body;
        return Turns.whileWaiting(() -> {
          if (context.isEmpty() || claim(InetAddress.ofLiteral(address), context.get())) {
            return shared.send(request, limited);
          }
          HttpClient own = client(context.get());
          try {
            return own.send(request, limited);
          } finally {
            own.shutdownNow();
          }
        });
      }
    };
  }

  private boolean claim(InetAddress address, SSLContext context) {
    long now = System.nanoTime();
    if (!claims.containsKey(address)) {
      claims.values().removeIf(claim -> hasExpired(claim, now));
    }
    return claims
        .merge(
            address,
            new Claim(context, now),
            (old, fresh) -> old.context.equals(context) || hasExpired(old, now) ? fresh : old)
        .context
        .equals(context);
  }

  private static boolean hasExpired(Claim claim, long now) {
    return now - claim.usedAt > CLAIM_LASTS.toNanos();
  }

  private SSLContext contextAt(InetAddress address) {
    return Objects.requireNonNull(claims.get(address), "no call is being made to the address")
        .context;
  }

  @Override
  public void close() {
    shared.shutdownNow();
    shared.close();
  }
}
