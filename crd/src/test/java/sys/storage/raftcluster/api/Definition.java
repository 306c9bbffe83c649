package sys.storage.raftcluster.api;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.crdv2.generator.CRDGenerator;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceColumnDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import sys.storage.raft.client.admin.PrimaryAccess;

/** Generates the custom resource definitions from the Java model. */
final class Definition {

  /** The columns as a reader wants them: the generator orders them by path. */
  private static final List<String> COLUMNS =
      List.of(
          "Cluster",
          "Phase",
          "Replicas",
          "Leader",
          "Step",
          "Mode",
          "Revision",
          "Bytes",
          "Took",
          "Verified",
          "Age",
          "Reason",
          "Ready",
          "Joint",
          "Tolerates",
          "Read",
          "Access",
          "Role",
          "Location");

  /** With the definition, all RaftClusters are deleted: what installs it may not clear it away. */
  private static final Map<String, String> KEPT =
      new TreeMap<>(
          Map.of(
              "helm.sh/resource-policy", "keep",
              "argocd.argoproj.io/sync-options", "Delete=false,Prune=false"));

  private Definition() {}

  /**
   * @param scratch an empty directory
   */
  static CustomResourceDefinition generate(
      Class<? extends CustomResource<?, ?>> resource, Path scratch) throws IOException {
    new CRDGenerator()
        .customResourceClasses(resource)
        .forCRDVersions("v1")
        .inOutputDir(scratch.toFile())
        .detailedGenerate();
    var definition =
        Serialization.unmarshal(
            Files.readString(scratch.resolve(CustomResource.getCRDName(resource) + "-v1.yml")),
            CustomResourceDefinition.class);
    definition.getSpec().getVersions().forEach(Definition::finish);
    if (resource == RaftCluster.class) {
      definition.getSpec().getVersions().forEach(Definition::finishCluster);
    }
    if (resource == RaftUser.class) {
      definition.getSpec().getVersions().forEach(Definition::finishUser);
    }
    for (CustomResourceDefinitionVersion version : definition.getSpec().getVersions()) {
      ClassLimits.addTo(version.getSchema().getOpenAPIV3Schema(), resource);
    }
    definition.getMetadata().setAnnotations(KEPT);
    return definition;
  }

  static String yaml(CustomResourceDefinition definition) throws JsonProcessingException {
    return "# Generated from the classes in crd/: ./mvnw -pl crd -am test -Dcrd.write=true\n"
        + write(definition);
  }

  private static void finish(CustomResourceDefinitionVersion version) {
    version
        .getAdditionalPrinterColumns()
        .sort(Comparator.comparingInt(column -> COLUMNS.indexOf(column.getName())));
    version.getAdditionalPrinterColumns().forEach(Definition::withoutZeroPriority);
    JSONSchemaProps root = version.getSchema().getOpenAPIV3Schema();
    withoutDoubleRules(root);
    // kstatus takes a resource without a status as finished.
    field(root, "status")
        .setDefault(JsonNodeFactory.instance.objectNode().put("observedGeneration", -1));
    keyed(field(root, "status", "conditions"), "type");
  }

  private static void finishUser(CustomResourceDefinitionVersion version) {
    List<String> columns = List.of("Cluster", "Ready", "Secret", "Quota", "Age", "Reason");
    version
        .getAdditionalPrinterColumns()
        .sort(Comparator.comparingInt(it -> columns.indexOf(it.getName())));
    JSONSchemaProps prefixes = field(version.getSchema().getOpenAPIV3Schema(), "spec", "prefixes");
    keyed(prefixes, "prefix");
    // YAML reads a size without a unit as a number.
    JSONSchemaProps bytes = field(prefixes.getItems().getSchema(), "quota", "bytes");
    bytes.setType(null);
    bytes.setXKubernetesIntOrString(true);
    bytes.setMinimum(1.0);
  }

  private static void finishCluster(CustomResourceDefinitionVersion version) {
    JSONSchemaProps root = version.getSchema().getOpenAPIV3Schema();
    // The inner defaults take effect only where the object itself is there.
    field(root, "spec", "reconfig").setDefault(JsonNodeFactory.instance.objectNode());
    // No annotation limits the items of a list. The API server needs the limit to bound the cost
    // of the rule that checks them.
    field(root, "spec", "replicaOf", "endpoints")
        .getItems()
        .getSchema()
        .setMaxLength((long) PrimaryAccess.MAX_ENDPOINT_LENGTH);
    keyed(field(root, "spec", "env"), "name");
    keyed(field(root, "status", "members"), "nodeID", "incarnation");
  }

  /**
   * Leaves out a priority of 0, as the API server does: tools that apply the same definition would
   * conflict with each other about it.
   */
  private static void withoutZeroPriority(CustomResourceColumnDefinition column) {
    if (Integer.valueOf(0).equals(column.getPriority())) {
      column.setPriority(null);
    }
  }

  private static JSONSchemaProps field(JSONSchemaProps schema, String... path) {
    for (String name : path) {
      schema = requireNonNull(schema.getProperties().get(name), name);
    }
    return schema;
  }

  /**
   * The generator sees the annotation of a record component twice: at the field, at the accessor.
   */
  private static void withoutDoubleRules(JSONSchemaProps schema) {
    var rules = schema.getXKubernetesValidations();
    if (rules != null) {
      schema.setXKubernetesValidations(rules.stream().distinct().toList());
    }
    if (schema.getProperties() != null) {
      schema.getProperties().values().forEach(Definition::withoutDoubleRules);
    }
  }

  private static void keyed(JSONSchemaProps list, String... keys) {
    list.setXKubernetesListType("map");
    list.setXKubernetesListMapKeys(List.of(keys));
    list.getItems().getSchema().setRequired(List.of(keys));
  }

  private static String write(CustomResourceDefinition definition) throws JsonProcessingException {
    var mapper =
        YAMLMapper.builder(
                YAMLFactory.builder()
                    .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
                    .disable(YAMLGenerator.Feature.SPLIT_LINES)
                    .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
                    .build())
            .build();
    // The model's bounds are doubles, and not every reader of YAML takes 2.147483647E9 for a
    // number.
    return mapper
        .writeValueAsString(definition)
        .replace(Double.toString(Integer.MIN_VALUE), Integer.toString(Integer.MIN_VALUE))
        .replace(Double.toString(Integer.MAX_VALUE), Integer.toString(Integer.MAX_VALUE));
  }
}
