package sys.storage.raftcluster.operator.pass.loop;

import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Map;

/**
 * Detects whether an annotation comes from a manifest that a user or a program applies. A
 * deployment from Git or from a chart restores such an annotation whenever it is removed. An
 * annotation that was set by {@code kubectl annotate} is not restored.
 */
final class DeclaredAnnotations {

  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  /**
   * Helm and the programs that embed Helm set this annotation on every object of a chart. The
   * managed fields cannot identify these programs, because their manager names differ and only some
   * of them use server-side apply.
   */
  private static final String HELM_RELEASE = "meta.helm.sh/release-name";

  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  private DeclaredAnnotations() {}

  static boolean isDeclared(ObjectMeta metadata, String annotation) {
    // The value counts too, because a person may have overwritten the applied one.
    String applied =
        "\"%s\":%s"
            .formatted(
                annotation, JSON.asJson(metadata.getAnnotations().getOrDefault(annotation, "")));
    return metadata.getAnnotations().getOrDefault(LAST_APPLIED, "").contains(applied)
        || metadata.getManagedFields().stream()
            .filter(entry -> isApplied(entry) && owns(entry, annotation))
            .findFirst()
            .isPresent();
  }

  private static boolean isApplied(ManagedFieldsEntry entry) {
    return "Apply".equals(entry.getOperation()) || owns(entry, HELM_RELEASE);
  }

  private static boolean owns(ManagedFieldsEntry entry, String annotation) {
    FieldsV1 fields = entry.getFieldsV1();
    return fields != null
        && fields.getAdditionalProperties().get("f:metadata") instanceof Map<?, ?> metadata
        && metadata.get("f:annotations") instanceof Map<?, ?> annotations
        && annotations.containsKey("f:" + annotation);
  }
}
