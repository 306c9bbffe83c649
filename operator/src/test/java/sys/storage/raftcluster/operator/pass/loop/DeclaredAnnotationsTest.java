package sys.storage.raftcluster.operator.pass.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raftcluster.api.Annotations.REPLACE_MEMBER;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An order that comes back by itself must not be carried out again and again. */
class DeclaredAnnotationsTest {

  private static final String HELM = "meta.helm.sh/release-name";

  private static ObjectMeta writtenBy(String manager, String operation, String... annotations) {
    var fields = new StringBuilder();
    for (String annotation : annotations) {
      fields.append("\"f:").append(annotation).append("\": {}, ");
    }
    return new KubernetesSerialization()
        .unmarshal(
            """
            {"managedFields": [{"manager": "%s", "operation": "%s",
              "fieldsV1": {"f:metadata": {"f:annotations": {%s ".": {}}}}}]}
            """
                .formatted(manager, operation, fields),
            ObjectMeta.class);
  }

  /** Helm by its own name; Flux, Terraform and others have Helm in them. */
  @ParameterizedTest
  @CsvSource({
    "helm, Update",
    "helm-controller, Update",
    "terraform-provider-helm, Update",
    "x, Apply"
  })
  void aChartsAnnotationCountsAsDeclared(String manager, String operation) {
    assertThat(
            DeclaredAnnotations.isDeclared(
                writtenBy(manager, operation, HELM, REPLACE_MEMBER), REPLACE_MEMBER))
        .isTrue();
  }

  @Test
  void anAnnotationAddedByHandDoesNotCountAsDeclared() {
    ObjectMeta metadata = writtenBy("helm-controller", "Update", HELM);
    metadata
        .getManagedFields()
        .addAll(writtenBy("kubectl-annotate", "Update", REPLACE_MEMBER).getManagedFields());
    assertThat(DeclaredAnnotations.isDeclared(metadata, REPLACE_MEMBER)).isFalse();
  }
}
