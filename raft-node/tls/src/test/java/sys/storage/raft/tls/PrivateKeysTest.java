package sys.storage.raft.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.util.io.pem.PemObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.client.tls.PrivateKeys;
import sys.storage.raft.client.tls.UnusableFileException;

class PrivateKeysTest {

  private static final int SHORT_RSA_BITS = 512;
  private static final String CURVE =
      "-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n";

  private static KeyPair keys(String algorithm) throws GeneralSecurityException {
    var generator = KeyPairGenerator.getInstance(algorithm);
    if (algorithm.equals("RSA")) {
      generator.initialize(SHORT_RSA_BITS); // Long ones take seconds to find.
    }
    return generator.generateKeyPair();
  }

  /** The forms of OpenSSL: PKCS#1 for RSA, one of its own for elliptic curves. */
  @ParameterizedTest
  @ValueSource(strings = {"RSA", "EC"})
  void keysAreReadInTheOldForms(String algorithm) throws Exception {
    KeyPair keys = keys(algorithm);
    String pem = TestAuthority.pem(keys.getPrivate());
    assertThat(pem).startsWith("-----BEGIN " + algorithm + " PRIVATE KEY-----");
    for (String text : new String[] {pem, CURVE + pem}) {
      assertThat(PrivateKeys.parse(text, keys.getPublic())).isEqualTo(keys.getPrivate());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"RSA", "EC", "Ed25519"})
  void keysAreReadByPkcs8(String algorithm) throws Exception {
    KeyPair keys = keys(algorithm);
    PemObject pem = new JcaPKCS8Generator(keys.getPrivate(), null).generate();
    assertThat(pem.getType()).isEqualTo("PRIVATE KEY");

    var read = PrivateKeys.parse(TestAuthority.pem(pem), keys.getPublic());

    assertThat(PrivateKeys.belongTogether(read, keys.getPublic())).isTrue();
    assertThat(PrivateKeys.belongTogether(read, keys(algorithm).getPublic())).isFalse();
    assertThat(PrivateKeys.belongTogether(read, keys("RSA").getPublic())).isFalse();
  }

  @Test
  void anInvalidKeyIsReported() throws GeneralSecurityException, IOException {
    KeyPair keys = keys("EC");
    String pem = TestAuthority.pem(keys.getPrivate());
    for (String text :
        new String[] {"", "a key", pem.substring(0, pem.length() / 2), pem.replace('M', '!')}) {
      assertThatThrownBy(() -> PrivateKeys.parse(text, keys.getPublic()))
          .isInstanceOf(UnusableFileException.class)
          .hasMessageStartingWith("tls.key contains no ");
    }
  }
}
