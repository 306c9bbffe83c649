package sys.storage.raft.tls;

import java.security.cert.X509Certificate;
import java.time.InstantSource;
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
 * @param clientCertificates whether clients must present a certificate too
 */
record LoadedTlsConfig(
    TlsDirectory source,
    TrustDomain forMembers,
    TrustDomain forClients,
    MemberCredentials credentials,
    TlsMode mode,
    boolean clientCertificates) {

  /**
   * Validates the files.
   *
   * @throws UnusableFileException when a file is invalid, or the files do not match each other
   */
  static LoadedTlsConfig of(TlsDirectory source, InstantSource clock) throws UnusableFileException {
    try {
      TlsMode mode = modeOf(source);
      boolean clientCertificates = asksClients(source);
      var credentials = MemberCredentials.check(source.files(), clock.instant());
      return new LoadedTlsConfig(
          source,
          new TrustDomain(credentials, credentials.authorities(), clock),
          new TrustDomain(credentials, credentials.allAuthorities(), clock),
          credentials,
          mode,
          clientCertificates);
    } catch (UnusableFileException e) {
      throw e.in(source.path());
    }
  }

  static TlsMode modeOf(TlsDirectory source) throws UnusableFileException {
    return TlsMode.of(
        word(source, TlsFiles.MODE, TlsMode.REQUIRED.wireName(), TlsMode.BOTH.wireName()));
  }

  static boolean asksClients(TlsDirectory source) throws UnusableFileException {
    return word(source, TlsFiles.CLIENT_CERTIFICATES, TlsFiles.OPTIONAL, TlsFiles.REQUIRED)
        .equals(TlsFiles.REQUIRED);
  }

  /** Returns the content of an optional file that holds one of two words. */
  private static String word(TlsDirectory source, String file, String byDefault, String other)
      throws UnusableFileException {
    String word = source.files().getOrDefault(file, byDefault).strip();
    if (!word.equals(byDefault) && !word.equals(other)) {
      throw new UnusableFileException(
          file,
          Reason.INVALID,
          "is invalid: use '%s' or '%s', saved as UTF-8".formatted(other, byDefault));
    }
    return word;
  }

  X509Certificate certificate() {
    return credentials.chain().getFirst();
  }

  TrustDomain trustFor(CallerKind callers) {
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
            certificate().getSubjectX500Principal(),
            certificate().getNotAfter().toInstant(),
            mode.wireName(),
            clientCertificates ? ", clients must present certificates" : "");
  }
}
