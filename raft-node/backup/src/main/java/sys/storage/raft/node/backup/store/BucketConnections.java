package sys.storage.raft.node.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import sys.storage.raft.client.tls.Authorities;

/**
 * Configures the connections to a bucket and to its token service: their timeouts, the trusted CAs
 * and the proxy.
 */
final class BucketConnections {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  /** Enough for 280 kbit/s. On slower paths, Linux keeps the socket buffers small. */
  private static final Duration LONGEST_DRAIN = Duration.ofMinutes(2);

  private static final String FORBIDDEN_LOGINS = "jdk.http.auth.tunneling.disabledSchemes";

  static {
    // By default, the JDK sends no password to the proxy of an HTTPS connection.
    System.getProperties().putIfAbsent(FORBIDDEN_LOGINS, "");
  }

  private final ProxyVariables proxies;
  private final Optional<SSLSocketFactory> sockets;

  /** The JDK reuses a connection only with the same authenticator. */
  private final Authenticator proxyLogin = new ProxyLogin();

  private BucketConnections(ProxyVariables proxies, Optional<SSLSocketFactory> sockets) {
    this.proxies = proxies;
    this.sockets = sockets;
  }

  /**
   * @param authority a PEM file with the CA certificates to trust instead of the public ones
   */
  static SdkHttpClient of(
      Optional<Path> authority, Duration silence, Map<String, String> environment)
      throws StoreException {
    Optional<SSLSocketFactory> sockets =
        authority.isPresent() ? Optional.of(trusting(authority.get())) : Optional.empty();
    var connections = new BucketConnections(new ProxyVariables(environment), sockets);
    return new UploadWatch(
        limit -> UrlConnectionHttpClient.create(target -> connections.open(target, limit)),
        silence,
        LONGEST_DRAIN);
  }

  private HttpURLConnection open(URI target, Duration silence) {
    try {
      Optional<ProxyVariables.Server> proxy = proxies.toward(target);
      HttpURLConnection connection =
          proxy.isPresent()
              ? openThrough(proxy.get(), target)
              : (HttpURLConnection) target.toURL().openConnection();
      connection.setConnectTimeout((int) CONNECT_TIMEOUT.toMillis());
      connection.setReadTimeout((int) silence.toMillis());
      if (connection instanceof HttpsURLConnection secure) {
        sockets.ifPresent(secure::setSSLSocketFactory);
      }
      return connection;
    } catch (IOException | IllegalArgumentException e) {
      throw SdkClientException.create(e.getMessage(), e);
    }
  }

  private HttpURLConnection openThrough(ProxyVariables.Server proxy, URI target)
      throws IOException {
    var address = InetSocketAddress.createUnresolved(proxy.host(), proxy.port());
    var connection =
        (HttpURLConnection) target.toURL().openConnection(new Proxy(Proxy.Type.HTTP, address));
    if (connection instanceof HttpsURLConnection) {
      connection.setAuthenticator(proxyLogin);
    } else if (proxy.login().isPresent()) {
      // An upload is streamed, and cannot be repeated when the proxy asks for the login.
      PasswordAuthentication login = proxy.login().get();
      byte[] text = (login.getUserName() + ":" + new String(login.getPassword())).getBytes(UTF_8);
      connection.setRequestProperty(
          "Proxy-Authorization", "Basic " + Base64.getEncoder().encodeToString(text));
    }
    return connection;
  }

  /** Answers a proxy that asks for a login. The server behind the proxy never gets that login. */
  private final class ProxyLogin extends Authenticator {
    @Override
    protected @Nullable PasswordAuthentication getPasswordAuthentication() {
      try {
        return proxies
            .toward(getRequestingURL().toURI())
            .filter(_ -> getRequestorType() == RequestorType.PROXY)
            .flatMap(ProxyVariables.Server::login)
            .orElse(null);
      } catch (IOException | URISyntaxException e) {
        throw SdkClientException.create(e.getMessage(), e);
      }
    }
  }

  private static SSLSocketFactory trusting(Path authority) throws StoreException {
    try (InputStream pem = Files.newInputStream(authority)) {

      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, Authorities.trustManagers(pem), null);
      return context.getSocketFactory();

    } catch (IOException | GeneralSecurityException e) {
      throw new StoreException(
          "%s must hold CA certificates as PEM: %s".formatted(authority, e.getMessage()), e);
    }
  }
}
