package sys.storage.raft.tls;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import sys.storage.raft.client.tls.Authorities;
import sys.storage.raft.client.tls.TlsFiles;

/** Signs certificates for the members and clients of a test. */
public final class TestAuthority {

  private static final String IP_ADDRESS = "[0-9.]+|.*:.*";

  private final X500Name name;
  private final KeyPair keys = keys();
  private final AtomicLong serial = new AtomicLong();
  private final X509Certificate certificate;

  /** What a holder presents after its own certificate. */
  private final List<X509Certificate> intermediates;

  public TestAuthority(String name) {
    this(name, Instant.now().plus(Duration.ofDays(1)));
  }

  public TestAuthority(String name, Instant notAfter) {
    this.name = new X500Name("CN=" + name);
    this.certificate = sign(this.name, keys, notAfter, true);
    this.intermediates = List.of();
  }

  /** Creates an intermediate CA. */
  public TestAuthority(String name, Instant notAfter, TestAuthority root) {
    this.name = new X500Name("CN=" + name);
    this.certificate = root.sign(this.name, keys, notAfter, true);
    this.intermediates = List.of(certificate);
  }

  /** Returns another certificate for the name and key of this root. */
  public X509Certificate renewedUntil(Instant notAfter) {
    return sign(name, keys, notAfter, true);
  }

  /** A certificate and its key. */
  public record Issued(X509Certificate certificate, KeyPair keys, List<X509Certificate> issuers) {
    public Issued(X509Certificate certificate, KeyPair keys) {
      this(certificate, keys, List.of());
    }
  }

  /** A certificate for hosts, names and addresses, that holds for a day. */
  public Issued issue(String... hosts) {
    return issueUntil(Instant.now().plus(Duration.ofDays(1)), hosts);
  }

  public Issued issueUntil(Instant notAfter, String... hosts) {
    KeyPair own = keys();
    return new Issued(
        sign(new X500Name("CN=a member"), own, notAfter, false, hosts), own, intermediates);
  }

  private static KeyPair keys() {
    try {
      var generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(256);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private X509Certificate sign(
      X500Name subject, KeyPair own, Instant notAfter, boolean authority, String... hosts) {
    var builder =
        new JcaX509v3CertificateBuilder(
            name,
            BigInteger.valueOf(serial.incrementAndGet()),
            Date.from(notAfter.minus(Duration.ofDays(2))),
            Date.from(notAfter),
            subject,
            own.getPublic());
    try {
      builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(authority));
      if (hosts.length > 0) {
        GeneralName[] names =
            Stream.of(hosts)
                .map(host ->
                    new GeneralName(
                        host.matches(IP_ADDRESS) ? GeneralName.iPAddress : GeneralName.dNSName,
                        host))
                .toArray(GeneralName[]::new);
        builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
      }
      return new JcaX509CertificateConverter()
          .getCertificate(
              builder.build(
                  new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())));
    } catch (CertIOException | OperatorCreationException | GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  /**
   * Writes a node's directory for TLS, each file at once.
   *
   * @param mode {@code both} or {@code required}
   */
  public Path write(Path directory, Issued issued, String mode) throws IOException {
    Files.createDirectories(directory);
    replace(directory.resolve(TlsFiles.AUTHORITY), pem(certificate));
    replace(directory.resolve(TlsFiles.KEY), pem(issued.keys().getPrivate()));
    replace(directory.resolve(TlsFiles.CERTIFICATE), pem(issued.certificate()));
    replace(directory.resolve(TlsFiles.MODE), mode);
    return directory;
  }

  public static void replace(Path file, String text) throws IOException {
    Path fresh = Files.writeString(file.resolveSibling("." + file.getFileName()), text);
    Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  public static String pem(Object certificateOrKey) {
    var text = new StringWriter();
    try (var pem = new JcaPEMWriter(text)) {
      pem.writeObject(certificateOrKey);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }

  /** Trusts this authority, and shows nothing. */
  public SSLContext trusting(Path directory) throws IOException {
    return Authorities.trust(file(directory));
  }

  /** Trusts this authority, and shows a certificate. */
  public SSLContext showing(Path directory, Issued issued) throws IOException {
    try {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      store.setKeyEntry(
          "client",
          issued.keys().getPrivate(),
          new char[0],
          Stream.concat(Stream.of(issued.certificate()), issued.issuers().stream())
              .toArray(Certificate[]::new));
      var own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      own.init(store, new char[0]);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(own.getKeyManagers(), Authorities.trustManagers(file(directory)), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  /** Writes what clients trust. */
  public Path file(Path directory) throws IOException {
    Files.createDirectories(directory);
    return Files.writeString(directory.resolve("authority-" + name + ".pem"), pem(certificate));
  }
}
