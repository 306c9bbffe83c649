package sys.storage.raft.backup.store;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import sys.storage.raft.client.tls.Authorities;

/**
 * The connections to a bucket of any cloud and to its token service: their timeouts, the trusted
 * CAs and the proxy. They use Apache's client, because the JDK's tries only one address of a host.
 */
final class BucketConnections implements SdkHttpClient {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  /** Enough for 280 kbit/s. On slower paths, Linux keeps the socket buffers small. */
  private static final Duration LONGEST_DRAIN = Duration.ofMinutes(2);

  private final ProxyVariables proxies;
  private final Optional<TrustManager[]> authorities;
  private final Duration silence;
  private final Map<Route, SdkHttpClient> clients = new ConcurrentHashMap<>();

  /** The settings that a client cannot change for one request. */
  private record Route(Optional<ProxyVariables.Server> proxy, boolean uploads) {}

  private BucketConnections(
      ProxyVariables proxies, Optional<TrustManager[]> authorities, Duration silence) {
    this.proxies = proxies;
    this.authorities = authorities;
    this.silence = silence;
  }

  /**
   * @param authority a PEM file with the CA certificates to trust instead of the public ones
   */
  static SdkHttpClient of(
      Optional<Path> authority, Duration silence, Map<String, String> environment)
      throws StoreException {
    Optional<TrustManager[]> authorities =
        authority.isPresent() ? Optional.of(trusting(authority.get())) : Optional.empty();
    return new UploadWatch(
        new BucketConnections(new ProxyVariables(environment), authorities, silence),
        silence,
        LONGEST_DRAIN);
  }

  /** Describes a request that has got no answer. */
  static StoreException unanswered(String store, Exception failure) {
    Throwable cause = Throwables.getRootCause(failure);
    return cause instanceof GeneralSecurityException
        ? new StoreException(
            "%s cannot be reached: %s. For a private CA, add ca.crt to the credentials Secret, or use --s3-ca"
                .formatted(store, cause),
            failure)
        : new StoreException(
            StoreException.Kind.UNANSWERED,
            "%s cannot be reached: %s. Check the endpoint, the proxy and any network policy"
                .formatted(store, cause),
            failure);
  }

  @Override
  public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
    try {
      var route =
          new Route(
              proxies.toward(request.httpRequest().getUri()),
              request.contentStreamProvider().isPresent());
      return clients.computeIfAbsent(route, this::open).prepareRequest(request);
    } catch (IOException | IllegalArgumentException e) {
      throw SdkClientException.create(e.getMessage(), e);
    }
  }

  private SdkHttpClient open(Route route) {
    var proxy =
        ProxyConfiguration.builder()
            .useSystemPropertyValues(false)
            .useEnvironmentVariableValues(false);
    route
        .proxy()
        .ifPresent(
            it -> proxy.endpoint(URI.create("http://%s:%d".formatted(it.host(), it.port()))));
    route
        .proxy()
        .flatMap(ProxyVariables.Server::login)
        .ifPresent(it ->
            proxy
                .username(it.user())
                .password(it.password())
                .preemptiveBasicAuthenticationEnabled(true));
    var client =
        Apache5HttpClient.builder()
            .connectionTimeout(CONNECT_TIMEOUT)
            // An upload ends sooner if its bytes stop moving: see UploadWatch.
            .socketTimeout(route.uploads() ? silence.plus(LONGEST_DRAIN) : silence)
            .expectContinueEnabled(false)
            .proxyConfiguration(proxy.build());
    authorities.ifPresent(it -> client.tlsTrustManagersProvider(() -> it));
    return client.build();
  }

  @Override
  public void close() {
    clients.values().forEach(SdkHttpClient::close);
  }

  private static TrustManager[] trusting(Path authority) throws StoreException {
    try (InputStream pem = Files.newInputStream(authority)) {
      return Authorities.trustManagers(pem);
    } catch (IOException | GeneralSecurityException e) {
      throw new StoreException(
          "%s must hold CA certificates as PEM: %s".formatted(authority, e.getMessage()), e);
    }
  }
}
