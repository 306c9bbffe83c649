package sys.storage.raft.tls;

import static org.assertj.core.api.Assertions.assertThat;

import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CertificateUserNameExtractorTest {

  /** This notation lists the parts of a subject from the last to the first. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "CN=alice",
        "CN=alice,CN=Users,DC=example",
        "O=shop,CN=alice",
        "C=DE+CN=alice,CN=Users"
      })
  void theLastCommonNameIsTheUser(String subject) {
    assertThat(CertificateUserNameExtractor.of(new X500Principal(subject))).contains("alice");
  }

  @Test
  void aSubjectWithoutACommonNameHasNoUser() {
    assertThat(CertificateUserNameExtractor.of(new X500Principal("O=CN\\=root"))).isEmpty();
  }
}
