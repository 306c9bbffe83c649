package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The fields of an object that one field manager has set, as the API server records them in {@code
 * managedFields}. The keys of the tree are {@code f:name} for a field, and {@code k:{"name":"x"}}
 * for the list item with that name.
 */
record OwnedFields(Map<?, ?> tree) {

  private static final KubernetesSerialization JSON = new KubernetesSerialization();
  private static final String FIELD = "f:";
  private static final String ITEM = "k:";

  /**
   * Returns the fields that one manager has applied.
   *
   * @return empty when the API server has no record of an apply by that manager
   */
  static Optional<OwnedFields> appliedBy(String manager, ObjectMeta metadata) {
    return metadata.getManagedFields().stream()
        .filter(entry -> manager.equals(entry.getManager()))
        .filter(entry -> "Apply".equals(entry.getOperation()))
        .findFirst()
        .map(OwnedFields::of);
  }

  /** Returns the fields of all other managers, one element per {@code managedFields} entry. */
  static List<OwnedFields> ofOthers(String manager, ObjectMeta metadata) {
    return metadata.getManagedFields().stream()
        .filter(entry -> !manager.equals(entry.getManager()))
        .map(OwnedFields::of)
        .toList();
  }

  private static OwnedFields of(ManagedFieldsEntry entry) {
    return new OwnedFields(
        entry.getFieldsV1() == null ? Map.of() : entry.getFieldsV1().getAdditionalProperties());
  }

  /** The fields below a path. */
  OwnedFields at(String... path) {
    Map<?, ?> found = tree;
    for (String name : path) {
      found = found.get(FIELD + name) instanceof Map<?, ?> below ? below : Map.of();
    }
    return new OwnedFields(found);
  }

  /** Extracts these fields from an object, which may be any object of the same kind. */
  Map<String, Object> of(Map<?, ?> object) {
    var part = new LinkedHashMap<String, Object>();
    object.forEach((name, value) -> {
      if (value != null && tree.get(FIELD + name) instanceof Map<?, ?> below) {
        part.put(String.valueOf(name), new OwnedFields(below).part(value));
      }
    });
    return part;
  }

  private Object part(Object value) {
    if (tree.isEmpty()) {
      return value; // No subfields are listed, so the manager set the whole value.
    }
    return switch (value) {
      case Map<?, ?> map -> of(map);
      case List<?> list -> items(list);
      default -> value;
    };
  }

  private List<?> items(List<?> list) {
    if (tree.keySet().stream().noneMatch(key -> String.valueOf(key).startsWith(ITEM))) {
      return list;
    }
    var items = new ArrayList<Object>();
    for (Object item : list) {
      if (item instanceof Map<?, ?> map) {
        tree.forEach((key, below) -> {
          if (below instanceof Map<?, ?> fields && names(String.valueOf(key), map)) {
            items.add(new OwnedFields(fields).of(map));
          }
        });
      }
    }
    return items;
  }

  /**
   * Whether {@code object} has a field that another manager owns and this manager does not.
   *
   * @param others the fields that the other manager owns
   */
  boolean lacks(OwnedFields others, Object object) {
    return !tree.isEmpty()
        && others.tree.entrySet().stream()
            .anyMatch(other ->
                value(String.valueOf(other.getKey()), object)
                    .filter(value -> lacks(other, value))
                    .isPresent());
  }

  private boolean lacks(Map.Entry<?, ?> other, Object value) {
    return !(tree.get(other.getKey()) instanceof Map<?, ?> own)
        || (other.getValue() instanceof Map<?, ?> below
            && new OwnedFields(own).lacks(new OwnedFields(below), value));
  }

  /** Returns the object's value for a key of a {@code managedFields} tree. */
  private static Optional<?> value(String key, Object object) {
    if (key.startsWith(FIELD) && object instanceof Map<?, ?> map) {
      return Optional.ofNullable(map.get(key.substring(FIELD.length())));
    }
    return object instanceof List<?> list
        ? list.stream().filter(item -> item instanceof Map<?, ?> map && names(key, map)).findFirst()
        : Optional.empty();
  }

  private static boolean names(String key, Map<?, ?> item) {
    if (!key.startsWith(ITEM)) {
      return false;
    }
    Map<?, ?> name = JSON.unmarshal(key.substring(ITEM.length()), Map.class);
    return name.entrySet().stream().allMatch(it -> it.getValue().equals(item.get(it.getKey())));
  }
}
