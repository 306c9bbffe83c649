package sys.storage.raftcluster.operator.edits;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import sys.storage.harness.kubernetes.api.ResourceApi;
import sys.storage.harness.kubernetes.api.WriteOptions;
import sys.storage.harness.kubernetes.api.resource.BuiltInTypes;
import sys.storage.harness.kubernetes.api.resource.ResourceType;
import sys.storage.harness.kubernetes.api.resource.ResourceTypes;
import sys.storage.harness.kubernetes.api.store.ObjectStore;
import sys.storage.harness.kubernetes.json.Meta;

/** The objects of one namespace, as the test reads and writes them behind the operator's back. */
final class BackupStore {

  static final String CLUSTERS = "raftclusters";
  static final String BACKUPS = "raftbackups";
  static final String PODS = "pods";

  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final WriteOptions WRITE = WriteOptions.by("test");
  private static final ResourceTypes TYPES = types();

  final ResourceApi api = new ResourceApi(new ObjectStore(1), TYPES);

  BackupStore() {
    api.create(api.type("namespaces"), "", yaml("metadata: {name: default}"), WRITE);
  }

  /** The definitions without their CEL rules, which take most of the time of a write. */
  private static ResourceTypes types() {
    var types = new ResourceTypes(BuiltInTypes.all());
    var api = new ResourceApi(new ObjectStore(1), types);
    for (String name : List.of(CLUSTERS, BACKUPS)) {
      try {
        ObjectNode definition =
            yaml(Files.readString(Path.of("../manifests/crd/" + name + ".storage.sys.yaml")));
        dropRules(definition);
        api.create(api.type("customresourcedefinitions"), "", definition, WRITE);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return types;
  }

  private static void dropRules(JsonNode schema) {
    if (schema instanceof ObjectNode object) {
      object.remove("x-kubernetes-validations");
    }
    schema.forEach(BackupStore::dropRules);
  }

  static ObjectNode json(String text) {
    return read(JSON, text);
  }

  static ObjectNode yaml(String text) {
    return read(YAML, text);
  }

  private static ObjectNode read(ObjectMapper format, String text) {
    try {
      return (ObjectNode) format.readTree(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ResourceType type(String plural) {
    return switch (plural) {
      case CLUSTERS -> api.types().ofKind("storage.sys/v1", "RaftCluster").orElseThrow();
      case BACKUPS -> api.types().ofKind("storage.sys/v1", "RaftBackup").orElseThrow();
      default -> api.type(plural);
    };
  }

  List<ObjectNode> all(String plural) {
    return api.store().list(type(plural).qualifiedName(), Optional.of("default")).documents();
  }

  Optional<ObjectNode> find(String plural, String name) {
    return api.find(type(plural), "default", name);
  }

  void create(String plural, ObjectNode object) {
    ResourceType type = type(plural);
    api.create(
        type,
        "default",
        object.put("apiVersion", type.apiVersion()).put("kind", type.kind()),
        WRITE);
  }

  /** Changes any part of an object, even one that only Kubernetes sets. */
  void edit(String plural, String name, Consumer<ObjectNode> change) {
    ObjectNode before = find(plural, name).orElseThrow();
    ObjectNode after = before.deepCopy();
    change.accept(after);
    if (!after.equals(before)) {
      api.store().put(type(plural).key("default", name), after);
    }
  }

  void remove(String plural, String name) {
    api.store().remove(type(plural).key("default", name));
  }

  void clear() {
    for (String plural : List.of(CLUSTERS, BACKUPS, PODS)) {
      all(plural).forEach(it -> remove(plural, Meta.name(it)));
    }
  }
}
