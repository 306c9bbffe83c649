package sys.storage.raftcluster.operator.tls;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Collection;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.util.io.pem.PemObject;

/** Writes certificates, and keys as PKCS #8, in PEM format. */
final class Pem {

  private Pem() {}

  static String of(Collection<X509Certificate> certificates) {
    return certificates.stream().map(Pem::block).collect(joining());
  }

  static String of(PrivateKey key) {
    return block(new PemObject("PRIVATE KEY", key.getEncoded()));
  }

  private static String block(Object content) {
    var text = new StringWriter();
    try (var writer = new JcaPEMWriter(text)) {
      writer.writeObject(content);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }
}
