package sys.storage.raftcluster.api;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRule;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Writes {@code docs/api.md}, the reference of the resources, from their definitions. */
final class ApiPage {

  private final StringBuilder page = new StringBuilder();

  private ApiPage() {}

  static String of(CustomResourceDefinition clusters, CustomResourceDefinition backups) {
    var page = new ApiPage();
    page.head(clusters, clusters.getSpec().getVersions().getFirst());
    page.resource(clusters);
    page.page.append(
        """

        # The RaftBackup resource

        `apiVersion: storage.sys/v1`, `kind: RaftBackup`. See [backup.md](backup.md) for how to use it.
        """);
    page.resource(backups);
    return page.page.toString();
  }

  private void resource(CustomResourceDefinition definition) {
    CustomResourceDefinitionVersion version = definition.getSpec().getVersions().getFirst();
    JSONSchemaProps root = version.getSchema().getOpenAPIV3Schema();
    root.getProperties().forEach(this::table);
    rules(root);
    columns(version, definition.getSpec().getNames().getPlural());
  }

  private void head(CustomResourceDefinition definition, CustomResourceDefinitionVersion version) {
    page.append(
        """
        # The RaftCluster resource

        <!-- Generated from the classes in crd/: ./mvnw -pl crd test -Dcrd.write=true -->

        `apiVersion: %s/%s`, `kind: RaftCluster`. Short names: %s. Use `raft` where `rc` refers to ReplicationControllers.
        [operations.md](operations.md) links to the pages that explain the fields in practice, the requests that you make with annotations, and every condition.
        [http-api.md](http-api.md) describes the HTTP API of the members. `kubectl explain raftcluster.spec` shows the same field descriptions as this page.
        """
            .formatted(
                definition.getSpec().getGroup(),
                version.getName(),
                definition.getSpec().getNames().getShortNames().stream()
                    .map(ApiPage::code)
                    .collect(joining(" or "))));
  }

  private void table(String path, JSONSchemaProps object) {
    page.append("\n## `%s`\n\n".formatted(path));
    page.append("| field | type | default | description |\n|---|---|---|---|\n");
    object
        .getProperties()
        .forEach(
            (name, field) ->
                page.append(
                    "| `%s` | %s | %s | %s |\n"
                        .formatted(
                            name, type(field), defaultOf(object, name, field), text(field))));
    object
        .getProperties()
        .forEach(
            (name, field) -> {
              if (isOurs(field)) {
                table(path + "." + name, field);
              } else if (field.getItems() != null && isOurs(field.getItems().getSchema())) {
                table(path + "." + name + "[]", field.getItems().getSchema());
              }
            });
  }

  /** The types of Kubernetes come without descriptions. */
  private static boolean isOurs(JSONSchemaProps field) {
    return field.getProperties() != null
        && field.getProperties().values().stream().anyMatch(f -> f.getDescription() != null);
  }

  private static String type(JSONSchemaProps field) {
    if (field.getEnum() != null && !field.getEnum().isEmpty()) {
      return field.getEnum().stream()
          .map(JsonNode::asText)
          .map(value -> value.isEmpty() ? "empty" : code(value))
          .collect(joining(", "));
    }
    if (field.getItems() != null) {
      return "list of " + field.getItems().getSchema().getType() + "s";
    }
    return field.getAdditionalProperties() == null
        ? field.getType()
        : "map of " + field.getAdditionalProperties().getSchema().getType() + "s";
  }

  private static String defaultOf(JSONSchemaProps object, String name, JSONSchemaProps field) {
    if (object.getRequired() != null && object.getRequired().contains(name)) {
      return "required";
    }
    return field.getDefault() == null ? "" : code(field.getDefault().toString());
  }

  private static String text(JSONSchemaProps field) {
    return Stream.concat(Stream.of(field.getDescription()), limits(field))
        .filter(Objects::nonNull)
        .map(sentence -> sentence.replace("|", "\\|"))
        .collect(joining(". "));
  }

  private static Stream<String> limits(JSONSchemaProps field) {
    return Stream.of(
        field.getMaxLength() == null
            ? null
            : "At most %d characters".formatted(field.getMaxLength()),
        field.getMaxItems() == null ? null : "At most %d items".formatted(field.getMaxItems()));
  }

  private void rules(JSONSchemaProps root) {
    page.append(
        """

        ## What is refused

        The API server refuses a resource that breaks one of these rules, and returns the message in the second column. A message that includes the invalid value is shown as a CEL expression.

        | rule | message |
        |---|---|
        """);
    rules("", root);
  }

  private void rules(String path, JSONSchemaProps schema) {
    List<ValidationRule> rules = schema.getXKubernetesValidations();
    if (rules != null) {
      for (ValidationRule rule : rules) {
        String message =
            rule.getMessage() == null ? code(rule.getMessageExpression()) : rule.getMessage();
        page.append(
            "| %s`%s` | %s |\n"
                .formatted(
                    path.isEmpty() ? "" : code(path) + ": ",
                    rule.getRule().replace("|", "\\|"),
                    message.replace("|", "\\|")));
      }
    }
    if (schema.getProperties() != null) {
      schema
          .getProperties()
          .forEach((name, field) -> rules(path.isEmpty() ? name : path + "." + name, field));
    }
  }

  private void columns(CustomResourceDefinitionVersion version, String plural) {
    page.append(
        """

        ## What `kubectl get %s` shows

        | column | from | |
        |---|---|---|
        """
            .formatted(plural));
    version
        .getAdditionalPrinterColumns()
        .forEach(
            column ->
                page.append(
                    "| %s | `%s` | %s |\n"
                        .formatted(
                            column.getName(),
                            column.getJsonPath(),
                            column.getPriority() == null ? "" : "with `-o wide`")));
  }

  private static String code(String text) {
    return "`" + text + "`";
  }
}
