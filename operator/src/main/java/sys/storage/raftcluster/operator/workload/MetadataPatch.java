package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes that give a pod or a claim the labels and annotations of the spec. The operator does
 * not apply these objects, so the API server cannot tell which entries have left the spec. Two
 * annotations therefore list the keys that came from it. Entries of other writers stay.
 */
final class MetadataPatch {

  private static final String LABEL_KEYS = "storage.sys/spec-labels";
  private static final String ANNOTATION_KEYS = "storage.sys/spec-annotations";

  private final ObjectMeta found;
  private final Map<String, String> labels;
  private final Map<String, String> annotations;

  /**
   * Begins with all entries removed that an earlier spec gave to the object.
   *
   * @param template the metadata with which the object was created
   */
  MetadataPatch(ObjectMeta found, ObjectMeta template) {
    this.found = found;
    labels = ofOthers(found.getLabels(), template.getLabels(), listed(found, LABEL_KEYS));
    annotations =
        ofOthers(found.getAnnotations(), template.getAnnotations(), listed(found, ANNOTATION_KEYS));
  }

  static boolean wasPatched(ObjectMeta found) {
    return Stream.of(LABEL_KEYS, ANNOTATION_KEYS).anyMatch(found.getAnnotations()::containsKey);
  }

  private static List<String> listed(ObjectMeta found, String list) {
    return List.of(found.getAnnotations().getOrDefault(list, "").split(",", -1));
  }

  private static Map<String, String> ofOthers(
      Map<String, String> found, Map<String, String> template, List<String> listed) {
    var rest = new TreeMap<>(found);
    template.forEach(rest::remove);
    listed.forEach(rest::remove);
    return rest;
  }

  /** Adds the entries of the current spec. */
  void inherit(Map<String, String> specLabels, Map<String, String> specAnnotations) {
    labels.putAll(specLabels);
    annotations.putAll(specAnnotations);
    list(LABEL_KEYS, specLabels);
    list(ANNOTATION_KEYS, specAnnotations);
  }

  private void list(String name, Map<String, String> entries) {
    annotations.remove(name);
    if (!entries.isEmpty()) {
      annotations.put(name, String.join(",", new TreeSet<>(entries.keySet())));
    }
  }

  /** Leaves these labels and annotations as they were found. */
  void keep(Set<String> labelKeys, Set<String> annotationKeys) {
    restore(labelKeys, found.getLabels(), labels);
    restore(annotationKeys, found.getAnnotations(), annotations);
  }

  private static void restore(Set<String> keys, Map<String, String> from, Map<String, String> to) {
    for (String key : keys) {
      to.remove(key);
      Optional.ofNullable(from.get(key)).ifPresent(value -> to.put(key, value));
    }
  }

  /** The labels after the patch, which the caller may change. */
  Map<String, String> labels() {
    return labels;
  }

  /** The annotations after the patch, which the caller may change. */
  Map<String, String> annotations() {
    return annotations;
  }

  boolean isEmpty() {
    return labels.equals(found.getLabels()) && annotations.equals(found.getAnnotations());
  }

  /** A merge patch of the metadata, which fails if the object has changed. */
  Map<String, Object> toMergePatch() {
    return Map.of(
        "resourceVersion", found.getResourceVersion(),
        "labels", changes(found.getLabels(), labels),
        "annotations", changes(found.getAnnotations(), annotations));
  }

  private static Object changes(Map<String, String> before, Map<String, String> after) {
    var changes = new HashMap<String, @Nullable String>();
    before.keySet().forEach(key -> changes.put(key, null)); // In a merge patch, null removes.
    changes.putAll(after);
    return changes;
  }
}
