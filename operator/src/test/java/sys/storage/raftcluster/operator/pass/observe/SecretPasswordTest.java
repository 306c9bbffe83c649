package sys.storage.raftcluster.operator.pass.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.Charset;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raftcluster.api.PasswordSecret;

/** A password in a Secret, as people save it, works or has its defect named. */
class SecretPasswordTest {

  private static LookupResult<String> read(String text, String encoding) {
    Secret secret =
        new SecretBuilder()
            .addToData(
                "password",
                Base64.getEncoder().encodeToString(text.getBytes(Charset.forName(encoding))))
            .build();
    return SecretPassword.read(
        "spec.auth", new PasswordSecret("root", "password"), Optional.of(secret));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aMarkAndLineEndsAreNoPartOfThePassword(String encoding) {
    for (String end : List.of("", "\n", "\r", "\r\n", "\r\n\r\n")) {
      assertThat(read("\uFEFFpässword" + end, encoding))
          .isEqualTo(new LookupResult.Value<>("pässword"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ISO-8859-1", "UTF-16LE", "UTF-16BE"})
  void anotherEncodingWithoutAMarkIsNamed(String encoding) {
    assertThat(read("pässword", encoding).toString())
        .contains("the Secret root", "is not UTF-8 text")
        .doesNotContain("ssword]");
    assertThat(read("password", "UTF-16LE")).isInstanceOf(LookupResult.Unreachable.class);
  }
}
