package sys.storage.raftcluster.api;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRule;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Writes {@code docs/reference/api.md}, the reference of the resources, from their definitions. */
final class ApiPage {

  private final StringBuilder page = new StringBuilder();

  /** The path at which each set of fields was first described. */
  private final Map<Map<String, JSONSchemaProps>, String> described = new HashMap<>();

  private ApiPage() {}

  static String of(
      CustomResourceDefinition clusters,
      CustomResourceDefinition backups,
      CustomResourceDefinition users) {
    var page = new ApiPage();
    page.head(clusters, clusters.getSpec().getVersions().getFirst());
    page.resource(clusters);
    page.page.append(
        """

        # The RaftBackup resource

        `apiVersion: storage.sys/v1`, `kind: RaftBackup`. See [backup.md](../operate/backup.md) for how to use it.
        """);
    page.resource(backups);
    page.page.append(
        """

        # The RaftUser resource

        `apiVersion: storage.sys/v1`, `kind: RaftUser`. See [Connect an application](../use/applications.md) for how to use it.
        """);
    page.resource(users);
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

        <!-- Generated from the classes in crd/: ./mvnw -pl crd -am test -Dcrd.write=true -->

        `apiVersion: %s/%s`, `kind: RaftCluster`. Short names: %s. Use `raft` where `rc` refers to ReplicationControllers.
        `kubectl explain raftcluster.spec` shows the same field descriptions as this page.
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
    String first = described.putIfAbsent(object.getProperties(), path);
    if (first != null) {
      page.append(
          "The fields are those of [`%s`](#%s).\n"
              .formatted(first, first.replace(".", "").toLowerCase(Locale.ROOT)));
      return;
    }
    page.append("| field | type | default | description |\n|---|---|---|---|\n");
    object
        .getProperties()
        .forEach((name, field) ->
            page.append(
                "| `%s` | %s | %s | %s |\n"
                    .formatted(name, type(field), defaultOf(object, name, field), text(field))));
    object
        .getProperties()
        .forEach((name, field) -> {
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
    if (Boolean.TRUE.equals(field.getXKubernetesIntOrString())) {
      return "integer or string";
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

        The API server refuses an invalid resource with one of these messages.

        """);
    messages(root).distinct().forEach(message -> page.append("- ").append(message).append('\n'));
  }

  private static Stream<String> messages(JSONSchemaProps schema) {
    return Stream.concat(
        Stream.ofNullable(schema.getXKubernetesValidations())
            .flatMap(List::stream)
            .map(ApiPage::message),
        Stream.ofNullable(schema.getProperties())
            .flatMap(fields -> fields.values().stream())
            .flatMap(ApiPage::messages));
  }

  /** Replaces the values that a CEL expression inserts with an ellipsis. */
  private static String message(ValidationRule rule) {
    return rule.getMessage() != null
        ? rule.getMessage()
        : rule.getMessageExpression()
            .replaceAll("' \\+ .*? \\+ '|%d", "…")
            .replaceAll("^'|'(\\.format.*)?$", "");
  }

  private void columns(CustomResourceDefinitionVersion version, String plural) {
    page.append("\n## What `kubectl get %s -o wide` shows\n\n".formatted(plural));
    page.append(
        version.getAdditionalPrinterColumns().stream()
            .map(column -> "%s (`%s`)".formatted(column.getName(), column.getJsonPath()))
            .collect(joining(", ", "", ".\n")));
  }

  private static String code(String text) {
    return "`" + text + "`";
  }
}
