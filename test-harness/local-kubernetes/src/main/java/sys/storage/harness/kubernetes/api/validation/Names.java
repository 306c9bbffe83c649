package sys.storage.harness.kubernetes.api.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import sys.storage.harness.kubernetes.api.resource.ResourceType;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;

/** Names, DNS labels and subdomains by RFC 1123, and what else each object's metadata must hold. */
public final class Names {
  private static final String SUBDOMAIN =
      "[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*";
  private static final Pattern SUBDOMAIN_PATTERN = Pattern.compile(SUBDOMAIN);
  private static final String LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
  private static final Pattern LABEL_PATTERN = Pattern.compile(LABEL);

  static final String FORM_OF_SUBDOMAINS =
      "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or"
          + " '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex"
          + " used for validation is '"
          + SUBDOMAIN
          + "')";

  private static final Set<String> STANDARD_FINALIZERS =
      Set.of("kubernetes", "orphan", "foregroundDeletion");

  private Names() {}

  public static List<FieldError> check(ResourceType type, ObjectNode object) {
    List<FieldError> errors = new ArrayList<>();
    String name = Meta.name(object);
    if (name.isEmpty()) {
      errors.add(FieldError.required("metadata.name", "name or generateName is required"));
    } else if (!type.group().equals("rbac.authorization.k8s.io")) {
      checkName(type, name, errors);
    }
    errors.addAll(Labels.check(object, "metadata"));
    for (int i = 0; i < Json.at(object, "metadata", "ownerReferences").size(); i++) {
      String path = "metadata.ownerReferences[" + i + "].";
      for (String field : List.of("apiVersion", "kind", "name", "uid")) {
        if (Json.text(Json.at(object, "metadata", "ownerReferences").get(i), field).isEmpty()) {
          errors.add(FieldError.required(path + field, "must not be empty"));
        }
      }
    }
    if (!type.custom() && !type.group().equals("apiextensions.k8s.io")) {
      checkFinalizers(Json.at(object, "metadata", "finalizers"), errors);
    }
    return errors;
  }

  static boolean isSubdomain(String name) {
    return name.length() <= 253 && SUBDOMAIN_PATTERN.matcher(name).matches();
  }

  private static void checkFinalizers(JsonNode finalizers, List<FieldError> errors) {
    for (int i = 0; i < finalizers.size(); i++) {
      String name = finalizers.get(i).asText();
      if (!name.contains("/") && !STANDARD_FINALIZERS.contains(name)) {
        errors.add(
            FieldError.invalid(
                "metadata.finalizers[" + i + "]",
                finalizers.get(i),
                "name is neither a standard finalizer name nor is it fully qualified"));
      }
    }
  }

  private static void checkName(ResourceType type, String name, List<FieldError> errors) {
    String shown = '"' + name + '"';
    boolean label =
        !type.custom() && (type.plural().equals("services") || type.plural().equals("namespaces"));
    int limit = label ? 63 : 253;
    if (name.length() > limit) {
      errors.add(
          FieldError.invalid(
              "metadata.name", shown, "must be no more than " + limit + " characters"));
    }
    if (label && !LABEL_PATTERN.matcher(name).matches()) {
      errors.add(
          FieldError.invalid(
              "metadata.name",
              shown,
              "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or"
                  + " '-', and must start and end with an alphanumeric character (e.g. 'my-name', "
                  + " or '123-abc', regex used for validation is '"
                  + LABEL
                  + "')"));
    } else if (!label && !SUBDOMAIN_PATTERN.matcher(name).matches()) {
      errors.add(FieldError.invalid("metadata.name", shown, FORM_OF_SUBDOMAINS));
    }
  }
}
