package sys.storage.raft.tls;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.admin.UsersApi;
import sys.storage.raft.client.tls.MemberCredentials;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.client.tls.TlsMode;
import sys.storage.raft.client.tls.UnusableFileException;

/**
 * The member's certificate and TLS mode. The files are checked for changes every second. A new
 * certificate applies to new connections, and new CAs to open ones too. Unusable files are
 * reported, and the previous configuration stays in use. Thread-safe.
 */
public final class NodeTls implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(NodeTls.class);

  /** Changed files must stay the same for this long, because a renewal writes them one by one. */
  private static final Duration SETTLE_TIME = Duration.ofSeconds(1);

  private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

  private final PlaintextPortCache members = new PlaintextPortCache();
  private final FileWatch watch = new FileWatch("the new TLS files were rejected: ", this::reload);
  private final InstantSource clock;
  private final ClientCertificateWatch clients;
  private volatile LoadedTlsConfig identity;

  /** Only the watch's thread uses this field. */
  private boolean expiryLogged;

  private NodeTls(LoadedTlsConfig identity, InstantSource clock) {
    this.clock = clock;
    this.clients = new ClientCertificateWatch(clock);
    this.identity = identity;
  }

  /**
   * Loads the files, and starts watching them for changes.
   *
   * @throws UnusableFileException when the files cannot be used
   */
  public static NodeTls open(Path directory) throws UnusableFileException {
    return open(directory, InstantSource.system());
  }

  /** Like {@link #open(Path)}, with the clock by which all certificates are judged. */
  public static NodeTls open(Path directory, InstantSource clock) throws UnusableFileException {
    var opened = new NodeTls(LoadedTlsConfig.of(TlsDirectory.read(directory), clock), clock);
    opened.watch.start();
    log.info("TLS: {}", opened.identity);
    return opened;
  }

  /** Returns whether the files in a directory admit only clients with a certificate. */
  public static boolean requiresClientCertificates(Path directory) throws UnusableFileException {
    TlsDirectory source = TlsDirectory.read(directory);
    try {
      return LoadedTlsConfig.modeOf(source) == TlsMode.REQUIRED
          && LoadedTlsConfig.asksClients(source);
    } catch (UnusableFileException e) {
      throw e.in(directory);
    }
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
      identity = LoadedTlsConfig.of(found, clock);
      log.info("TLS: loaded new files: {}", identity);
    }
  }

  private void logExpiry() {
    boolean expired = clock.instant().isAfter(credentials().validUntil());
    if (expired && !expiryLogged) {
      log.warn(
          "the certificate of this member, or one of its CAs, expired at {}, so clients and"
              + " members refuse it: renew the files in {}",
          credentials().validUntil(),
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

  public UsersApi.ClientTrust clientTrust() {
    LoadedTlsConfig present = identity;
    return new UsersApi.ClientTrust(
        present.clientCertificates(),
        present.source().files().getOrDefault(TlsFiles.CLIENT_AUTHORITY, ""));
  }

  /** Returns the {@link TlsFiles#digest} of the files in use. */
  public String digest() {
    LoadedTlsConfig present = identity;
    return TlsFiles.digest(present.source().files(), present.clientCertificates());
  }

  /** Returns when the certificate expires. */
  public Instant notAfter() {
    return identity.certificate().getNotAfter().toInstant();
  }

  /** Returns the files in use. Each reload creates a new object. */
  public MemberCredentials credentials() {
    return identity.credentials();
  }

  public ClientCertificateWatch clients() {
    return clients;
  }

  /** Returns the context for calls to other members. Each reload creates a new context. */
  public SSLContext context() {
    return identity.forMembers().context();
  }

  /** Creates a client engine for a call to a member, whose certificate must match the host. */
  public SSLEngine callTo(String host, int port) {
    SSLEngine engine = context().createSSLEngine(host, port);
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setProtocols(PROTOCOLS);
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    engine.setSSLParameters(parameters);
    return new VerifyingEngine(engine, () -> identity.forMembers(), clock, (_, _) -> {});
  }

  /** Creates a server engine for an incoming connection. */
  public VerifyingEngine callOf(CallerKind callers) {
    LoadedTlsConfig present = identity;
    SSLEngine engine = present.trustFor(callers).context().createSSLEngine();
    engine.setUseClientMode(false);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setProtocols(PROTOCOLS);
    callers.ask(parameters, present.clientCertificates());
    engine.setSSLParameters(parameters);
    return new VerifyingEngine(
        engine,
        () -> identity.trustFor(callers),
        clock,
        switch (callers) {
          case CLIENTS, ETCD_CLIENTS -> clients::used;
          case MEMBERS, ADMINISTRATORS -> (_, _) -> {};
        });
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
