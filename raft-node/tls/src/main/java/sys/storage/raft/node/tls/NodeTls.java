package sys.storage.raft.node.tls;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.tls.TlsMode;

/**
 * The member's certificate and TLS mode. The files are checked for changes every second. New files
 * apply to new connections. Invalid files are ignored, and the previous configuration stays in use.
 * Thread-safe.
 */
public final class NodeTls implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(NodeTls.class);
  private static final Duration LOOK_INTERVAL = Duration.ofSeconds(1);
  private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

  private final Path directory;
  private final PlaintextPortCache members = new PlaintextPortCache();
  private final Thread watcher;
  private volatile LoadedTlsConfig identity;

  private NodeTls(Path directory, TlsFileAttributes files, LoadedTlsConfig identity) {
    this.directory = directory;
    this.identity = identity;
    this.watcher = Thread.ofVirtual().name("tls-files").unstarted(() -> watch(files));
  }

  /**
   * Loads the files, and starts watching them for changes.
   *
   * @throws TlsFilesException when the files cannot be used
   */
  public static NodeTls open(Path directory) throws TlsFilesException {
    TlsFileAttributes files = TlsFileAttributes.of(directory);
    var opened = new NodeTls(directory, files, LoadedTlsConfig.read(directory));
    opened.watcher.start();
    log.info("TLS: {}", opened.identity);
    return opened;
  }

  private void watch(TlsFileAttributes first) {
    TlsFileAttributes taken = first;
    TlsFileAttributes last = first;
    boolean toldOfEnd = false;
    try {
      while (true) {
        Thread.sleep(LOOK_INTERVAL);
        TlsFileAttributes now = TlsFileAttributes.of(directory);
        if (!now.equals(taken) && now.equals(last)) { // The changed files have settled.
          taken = now;
          toldOfEnd = !take() && toldOfEnd;
        }
        last = now;
        if (!toldOfEnd && Instant.now().isAfter(notAfter())) {
          toldOfEnd = true;
          log.warn(
              "the certificate of this member expired at {}, so clients and members refuse it:"
                  + " renew the files in {}",
              notAfter(),
              directory);
        }
      }
    } catch (InterruptedException e) {
      log.debug("the TLS files are no longer checked for changes");
    }
  }

  private boolean take() {
    try {
      identity = LoadedTlsConfig.read(directory);
      log.info("TLS: loaded new files: {}", identity);
      return true;
    } catch (TlsFilesException e) {
      log.warn(
          "the new TLS files were rejected: {}. The member keeps its current certificate, which"
              + " is valid until {}",
          e.getMessage(),
          notAfter());
      return false;
    }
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
    return identity.context();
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
    SSLEngine engine = present.context().createSSLEngine();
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
   * @param address an address with the scheme {@code http} or {@code ws}
   */
  public URI toward(URI address) {
    if (!isRequired() && members.isPlainText(address, this::callTo)) {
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
    watcher.interrupt();
  }
}
