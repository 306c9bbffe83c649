package sys.storage.raft.node.backup.store;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import sys.storage.raft.client.tls.Authorities;

/** Configures the connections to a bucket: their timeouts, the trusted CAs and the proxy. */
final class BucketConnections {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  private BucketConnections() {}

  static UrlConnectionHttpClient.Builder of(BucketStore.Options options, Duration silence)
      throws StoreException {
    // The scheme decides whether the SDK reads HTTPS_PROXY or HTTP_PROXY. Its default is http.
    String scheme = options.endpoint().map(URI::getScheme).orElse("https");
    UrlConnectionHttpClient.Builder client =
        UrlConnectionHttpClient.builder()
            .connectionTimeout(CONNECT_TIMEOUT)
            .socketTimeout(silence)
            .proxyConfiguration(ProxyConfiguration.builder().scheme(scheme).build());
    if (options.authority().isPresent()) {
      TrustManager[] trusted = trusting(options.authority().get());
      return client.tlsTrustManagersProvider(() -> trusted);
    }
    return client;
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
