package sys.storage.harness.testbed.laboratory;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;

class ResourceDefinitionTest {

  private static boolean isEstablished(String status) {
    return ResourceDefinition.isEstablished(
        Serialization.unmarshal(
            "{\"status\": %s}".formatted(status), CustomResourceDefinition.class));
  }

  @Test
  void aDefinitionIsServedWhenItSaysSo() {
    assertThat(ResourceDefinition.isEstablished(null)).isFalse();
    assertThat(isEstablished("null")).isFalse();
    assertThat(isEstablished("{\"conditions\": null, \"storedVersions\": [\"v1\"]}"))
        .as("as it is for a moment after its creation")
        .isFalse();
    assertThat(
            isEstablished("{\"conditions\": [{\"type\": \"Established\", \"status\": \"False\"}]}"))
        .isFalse();
    assertThat(
            isEstablished("{\"conditions\": [{\"type\": \"Established\", \"status\": \"True\"}]}"))
        .isTrue();
  }
}
