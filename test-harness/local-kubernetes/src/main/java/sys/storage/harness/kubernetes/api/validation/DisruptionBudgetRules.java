package sys.storage.harness.kubernetes.api.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A budget says one of its two limits. */
final class DisruptionBudgetRules implements KindRules {
  @Override
  public List<FieldError> check(ObjectNode candidate, Optional<ObjectNode> live) {
    JsonNode spec = candidate.path("spec");
    List<FieldError> errors =
        new ArrayList<>(PodTemplates.checkForm(spec.path("selector"), "spec.selector"));
    if (spec.has("minAvailable") && spec.has("maxUnavailable")) {
      errors.add(
          FieldError.invalid("spec", spec, "minAvailable and maxUnavailable cannot be both set"));
    }
    return errors;
  }
}
