package sys.storage.raftcluster.operator.pass.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.harness.model.Specs;
import sys.storage.harness.model.StoredResource;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raftcluster.operator.workload.SecretTexts;

class PrimarySecretTest {

  private static LookupResult<PrimaryAccess> access(
      String endpoint, String version, String... entries) {
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .withUid("uid")
            .withResourceVersion(version)
            .endMetadata();
    for (String entry : entries) {
      String[] parts = entry.split("=", 2);
      secret.addToData(parts[0], SecretTexts.encode(parts[1]));
    }
    return PrimarySecret.access(
        new StoredResource(Specs.standby(3, endpoint)).read(), Optional.of(secret.build()));
  }

  private static String version(String endpoint, String version, String authority) {
    return access(endpoint, version, "ca.crt=" + authority).asOptional().orElseThrow().version();
  }

  @Test
  void onlyATrailingNewlineIsRemovedFromTheLogin() {
    assertThat(
            access("http://eu", "1", "username=root\n", "password= pw \r\n")
                .asOptional()
                .flatMap(PrimaryAccess::login))
        .contains(new Login("root", " pw "));
  }

  @Test
  void theVersionDependsOnTheEndpointsAndTheResourceVersionButNotOnTheContents() {
    assertThat(version("http://eu", "1", "a"))
        .isEqualTo(version("http://eu", "1", "b"))
        .isNotEqualTo(version("http://eu", "2", "a"))
        .isNotEqualTo(version("http://us", "1", "a"));
  }

  @ParameterizedTest
  @CsvSource({
    "http://eu, username=hush, only one of username and password",
    "http://eu, password=hush, only one of username and password",
    "http://eu, username=hush:hush password=hush, colon",
    "http://eu, tls.key=hush, only one of tls.crt and tls.key",
    "http://eu, token=hush, has no credentials",
    "http://[1], ca.crt=hush, must have the form"
  })
  void aDefectIsExplainedWithoutQuotingTheSecret(String endpoint, String entries, String words) {
    assertThat(access(endpoint, "1", entries.split(" ")))
        .isInstanceOf(LookupResult.Unreachable.class)
        .asString()
        .contains(words)
        .doesNotContain("hush");
  }
}
