package sys.storage.harness.kubernetes.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import sys.storage.harness.kubernetes.api.resource.ResourceType;
import sys.storage.harness.kubernetes.api.resource.ResourceTypes;
import sys.storage.harness.kubernetes.api.schema.DeletionRule;
import sys.storage.harness.kubernetes.api.store.ObjectStore;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;

/** ValidatingAdmissionPolicies that are bound, as far as they forbid to delete named objects. */
final class DeletionPolicies {
  private final ObjectStore store;
  private final ResourceTypes types;

  DeletionPolicies(ObjectStore store, ResourceTypes types) {
    this.store = store;
    this.types = types;
  }

  /**
   * @throws ApiError when a policy forbids it
   */
  void check(ResourceType type, ObjectNode live) {
    ResourceType policies = types.builtIn("validatingadmissionpolicies");
    ResourceType bindings = types.builtIn("validatingadmissionpolicybindings");
    for (ObjectNode binding : store.list(bindings.qualifiedName(), Optional.empty()).documents()) {
      store
          .get(policies.key("", Json.text(binding, "spec", "policyName")))
          .filter(policy -> concerns(policy, type, live))
          .ifPresent(policy -> check(policy, binding, type, live));
    }
  }

  private static boolean concerns(JsonNode policy, ResourceType type, JsonNode live) {
    return Json.stream(Json.at(policy, "spec", "matchConstraints", "resourceRules"))
        .anyMatch(rule ->
            has(rule, "operations", "DELETE")
                && has(rule, "apiGroups", type.group())
                && has(rule, "resources", type.plural())
                && has(rule, "resourceNames", Meta.name(live)));
  }

  private static boolean has(JsonNode rule, String list, String value) {
    return Json.stream(rule.path(list)).anyMatch(item -> item.asText().equals(value));
  }

  private static void check(JsonNode policy, JsonNode binding, ResourceType type, ObjectNode live) {
    Json.stream(Json.at(policy, "spec", "validations"))
        .filter(rule -> !DeletionRule.allows(Json.text(rule, "expression"), live, type.schema()))
        .findFirst()
        .ifPresent(rule -> {
          throw ApiError.forbidden(
              type,
              Meta.name(live),
              "ValidatingAdmissionPolicy '%s' with binding '%s' denied request: %s"
                  .formatted(Meta.name(policy), Meta.name(binding), Json.text(rule, "message")));
        });
  }
}
