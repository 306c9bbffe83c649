package sys.storage.raft.node.tls;

import java.security.cert.X509Certificate;
import java.time.Instant;
import javax.net.ssl.SSLContext;
import sys.storage.raft.client.tls.MemberCredentials;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.client.tls.TlsMode;
import sys.storage.raft.client.tls.UnusableFileException;
import sys.storage.raft.client.tls.UnusableFileException.Reason;

/**
 * The TLS configuration that was loaded from one version of the files. A TLS session can be resumed
 * only in the context that created it. A session therefore passes neither from old files to new
 * ones, nor from a client port to the peer port.
 *
 * @param forMembers trusts only the members' CAs
 * @param forClients also trusts the clients' CAs
 * @param certificate this member's certificate
 * @param clientCertificates whether clients must present a certificate too
 */
record LoadedTlsConfig(
    TlsDirectory source,
    SSLContext forMembers,
    SSLContext forClients,
    X509Certificate certificate,
    TlsMode mode,
    boolean clientCertificates) {

  /**
   * A client that reconnects within this time can resume its TLS session, which skips the exchange
   * of certificates.
   */
  private static final int SESSION_SECONDS = 3_600;

  /**
   * Validates the files.
   *
   * @throws UnusableFileException when a file is invalid, or the files do not match each other
   */
  static LoadedTlsConfig of(TlsDirectory source) throws UnusableFileException {
    try {
      String mode =
          word(source, TlsFiles.MODE, TlsMode.REQUIRED.wireName(), TlsMode.BOTH.wireName());
      String clients =
          word(source, TlsFiles.CLIENT_CERTIFICATES, TlsFiles.OPTIONAL, TlsFiles.REQUIRED);
      var credentials = MemberCredentials.check(source.files(), Instant.now());
      return new LoadedTlsConfig(
          source,
          resumable(credentials.contextForMembers()),
          resumable(credentials.contextForClients()),
          credentials.chain().getFirst(),
          TlsMode.of(mode),
          clients.equals(TlsFiles.REQUIRED));
    } catch (UnusableFileException e) {
      throw e.in(source.path());
    }
  }

  /** Returns the content of an optional file that holds one of two words. */
  private static String word(TlsDirectory source, String file, String byDefault, String other)
      throws UnusableFileException {
    String word = source.files().getOrDefault(file, byDefault).strip();
    if (!word.equals(byDefault) && !word.equals(other)) {
      throw new UnusableFileException(
          file, Reason.INVALID, "is invalid: use '%s' or '%s'".formatted(other, byDefault));
    }
    return word;
  }

  private static SSLContext resumable(SSLContext context) {
    context.getServerSessionContext().setSessionTimeout(SESSION_SECONDS);
    return context;
  }

  SSLContext contextFor(CallerKind callers) {
    return switch (callers) {
      case MEMBERS, ADMINISTRATORS -> forMembers;
      case CLIENTS, ETCD_CLIENTS -> forClients;
    };
  }

  /** Describes the configuration for the log. */
  @Override
  public String toString() {
    return "certificate of %s, valid until %s; mode %s%s"
        .formatted(
            certificate.getSubjectX500Principal(),
            certificate.getNotAfter().toInstant(),
            mode.wireName(),
            clientCertificates ? ", clients must present certificates" : "");
  }
}
