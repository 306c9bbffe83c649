package sys.storage.raft.node.tls;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.tls.TlsMode;
import sys.storage.raft.client.tls.UnusableFileException;

/**
 * The member's certificate and TLS mode. The files are checked for changes every second. New files
 * apply to new connections. Unusable files are reported, and the previous configuration stays in
 * use. Thread-safe.
 */
public final class NodeTls implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(NodeTls.class);

  /** Changed files must stay the same for this long, because a renewal writes them one by one. */
  private static final Duration SETTLE_TIME = Duration.ofSeconds(1);

  private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

  private final PlaintextPortCache members = new PlaintextPortCache();
  private final FileWatch watch = new FileWatch("the new TLS files were rejected: ", this::reload);
  private volatile LoadedTlsConfig identity;

  /** Only the watch's thread uses this field. */
  private boolean expiryLogged;

  private NodeTls(LoadedTlsConfig identity) {
    this.identity = identity;
  }

  /**
   * Loads the files, and starts watching them for changes.
   *
   * @throws UnusableFileException when the files cannot be used
   */
  public static NodeTls open(Path directory) throws UnusableFileException {
    var opened = new NodeTls(LoadedTlsConfig.of(TlsDirectory.read(directory)));
    opened.watch.start();
    log.info("TLS: {}", opened.identity);
    return opened;
  }

  private void reload() throws UnusableFileException, InterruptedException {
    logExpiry();
    TlsDirectory before = identity.source();
    TlsDirectory found = TlsDirectory.read(before.path());
    while (!found.equals(before)) {
      Thread.sleep(SETTLE_TIME);
      before = found;
      found = TlsDirectory.read(before.path());
    }
    if (!found.equals(identity.source())) {
      identity = LoadedTlsConfig.of(found);
      log.info("TLS: loaded new files: {}", identity);
    }
  }

  private void logExpiry() {
    boolean expired = Instant.now().isAfter(notAfter());
    if (expired && !expiryLogged) {
      log.warn(
          "the certificate of this member expired at {}, so clients and members refuse it:"
              + " renew the files in {}",
          notAfter(),
          identity.source().path());
    }
    expiryLogged = expired;
  }

  /** Returns why the files in the directory are not the ones in use. */
  public Optional<UnusableFileException> problem() {
    return watch.problem();
  }

  public TlsMode mode() {
    return identity.mode();
  }

  /** Returns whether TLS is required, which means that plain text is refused. */
  public boolean isRequired() {
    return mode() == TlsMode.REQUIRED;
  }

  /** Returns whether clients must present a certificate. */
  public boolean asksClients() {
    return identity.clientCertificates();
  }

  /** Returns when the certificate expires. */
  public Instant notAfter() {
    return identity.certificate().getNotAfter().toInstant();
  }

  /** Returns the context for calls to other members. Each reload creates a new context. */
  public SSLContext context() {
    return identity.forMembers();
  }

  /** Creates a client engine for a call to a member, whose certificate must match the host. */
  public SSLEngine callTo(String host, int port) {
    SSLEngine engine = context().createSSLEngine(host, port);
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setProtocols(PROTOCOLS);
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    engine.setSSLParameters(parameters);
    return engine;
  }

  /** Creates a server engine for an incoming connection. */
  public SSLEngine callOf(CallerKind callers) {
    LoadedTlsConfig present = identity;
    SSLEngine engine = present.contextFor(callers).createSSLEngine();
    engine.setUseClientMode(false);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setProtocols(PROTOCOLS);
    callers.ask(parameters, present.clientCertificates());
    engine.setSSLParameters(parameters);
    return engine;
  }

  /**
   * Returns the address to use for a call to another member. The address uses TLS, unless this
   * member allows plain text and the other member is known not to speak TLS. May block for one
   * second.
   *
   * @param address an address with the scheme {@code http} or {@code ws}. An {@code https} address
   *     is returned unchanged
   */
  public URI toward(URI address) {
    if ("https".equalsIgnoreCase(address.getScheme())
        || (!isRequired() && members.isPlainText(address, this::callTo))) {
      return address;
    }
    String text = address.toString();
    int colon = text.indexOf(':');
    return URI.create(text.substring(0, colon) + "s" + text.substring(colon));
  }

  /**
   * Reports a failed call, so that the next call detects again whether the member speaks TLS.
   *
   * @param address the address that was passed to {@link #toward}
   */
  public void failed(URI address) {
    members.forget(address);
  }

  @Override
  public void close() {
    watch.close();
  }
}
