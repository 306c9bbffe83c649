package sys.storage.raftcluster.operator.workload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterSpec;

/** When the secret of the admin API stays, and when another takes its place. */
class AdminSecretContentsTest {

  private static final Instant START = Instant.parse("2026-01-01T10:00:00Z");

  private final RaftCluster cluster = new RaftCluster();

  AdminSecretContentsTest() {
    cluster.setMetadata(
        new ObjectMetaBuilder()
            .withName("demo")
            .withNamespace("default")
            .withUid("uid")
            .withGeneration(1L)
            .build());
    cluster.setSpec(
        new KubernetesSerialization().unmarshal("{\"image\":\"x\"}", RaftClusterSpec.class));
  }

  private Secret at(Duration later, Optional<Secret> found) {
    return new DesiredObjects(cluster, Optional.empty()).adminSecret(found, START.plus(later));
  }

  private void order(String text) {
    cluster.getMetadata().setAnnotations(Map.of(Annotations.ROTATE_ADMIN_SECRET, text));
  }

  private static String current(Secret secret) {
    return new String(
        Base64.getDecoder().decode(secret.getData().get(AdminSecretContents.CURRENT)), UTF_8);
  }

  private static List<String> accepted(Secret secret) {
    return AdminSecretContents.secrets(secret).values();
  }

  @Test
  void eachClusterGetsOneOfItsOwnAndKeepsIt() {
    Secret first = at(Duration.ZERO, Optional.empty());
    assertThat(current(first)).hasSize(43);
    assertThat(accepted(first)).containsExactly(current(first));
    assertThat(current(at(Duration.ZERO, Optional.empty()))).isNotEqualTo(current(first));

    Secret later = at(Duration.ofDays(30), Optional.of(first));
    assertThat(SecretTexts.difference(later, first)).isEmpty();
  }

  @Test
  void aRotationIsMadeOnceAndTheOldSecretStaysGoodForAWhile() {
    Secret first = at(Duration.ZERO, Optional.empty());
    order("monday");
    Duration hour = Duration.ofHours(1);
    Secret rotated = at(hour, Optional.of(first));
    assertThat(accepted(rotated)).containsExactly(current(rotated), current(first));
    assertThat(current(rotated)).isNotEqualTo(current(first));
    assertThat(SecretTexts.difference(rotated, first))
        .hasValueSatisfying(
            text -> assertThat(text).doesNotContain(current(first), current(rotated)));

    Secret soon = at(hour.plusMinutes(9), Optional.of(rotated));
    assertThat(SecretTexts.difference(soon, rotated)).isEmpty();
    Secret late = at(hour.plusMinutes(11), Optional.of(rotated));
    assertThat(accepted(late)).containsExactly(current(rotated));

    order("tuesday");
    assertThat(current(at(hour.plusMinutes(12), Optional.of(late)))).isNotEqualTo(current(rotated));
  }

  @Test
  void anOrderThatIsTakenBackChangesNothing() {
    order("monday");
    Secret first = at(Duration.ZERO, Optional.empty());
    cluster.getMetadata().setAnnotations(Map.of());
    assertThat(SecretTexts.difference(at(Duration.ofDays(1), Optional.of(first)), first)).isEmpty();
  }

  @Test
  void aSecretThatAPersonHasChosenIsTakenOver() {
    Secret first = at(Duration.ZERO, Optional.empty());
    String own = "chosen-by-a-person";
    Secret edited = with(first, AdminSecretContents.CURRENT, own.getBytes(UTF_8));
    assertThat(accepted(at(Duration.ofMinutes(1), Optional.of(edited))))
        .containsExactly(own, current(first));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "short", "two words of many letters", "ä-not-of-a-header-0123"})
  void anInvalidSecretIsReplaced(String spoiled) {
    Secret first = at(Duration.ZERO, Optional.empty());
    Secret edited = with(first, AdminSecretContents.CURRENT, spoiled.getBytes(UTF_8));
    assertThat(current(at(Duration.ofMinutes(1), Optional.of(edited)))).hasSize(43);
  }

  private static Secret with(Secret secret, String key, byte[] value) {
    return new SecretBuilder(secret)
        .addToData(key, Base64.getEncoder().encodeToString(value))
        .build();
  }
}
