package sys.storage.raftcluster.operator.workload;

import static java.util.stream.Collectors.joining;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Compares an existing object with the desired one.
 *
 * <p>Every desired field must be present with the same value. Fields that the API server or others
 * added are ignored, and so are added items in lists whose items have names. A field that is <em>no
 * longer</em> desired is detected through the digest.
 */
public final class Drift {

  private static final KubernetesSerialization JSON = new KubernetesSerialization();
  private static final Set<String> QUANTITIES = Set.of("requests", "limits");

  /** Fields in which extra entries count as drift, because they change what is selected. */
  private static final Set<String> SELECTORS = Set.of("selector", "matchLabels");

  /**
   * For each list, the fields by which the API server identifies its items. Any other list is owned
   * as a whole by one field manager, so its items are compared by position.
   */
  private static final Map<String, List<String>> KEYS =
      Map.of(
          "ownerReferences", List.of("uid"),
          "containers", List.of("name"),
          "env", List.of("name"),
          "volumes", List.of("name"),
          "imagePullSecrets", List.of("name"),
          "volumeMounts", List.of("mountPath"),
          "ports", List.of("containerPort", "port", "protocol"),
          "topologySpreadConstraints", List.of("topologyKey", "whenUnsatisfiable"));

  private Drift() {}

  /** The first difference, as {@code path: wanted X, found Y}; empty when there is none. */
  public static Optional<String> between(HasMetadata wanted, HasMetadata found) {
    return difference("", tree(wanted), tree(found), false);
  }

  private static Object tree(HasMetadata object) {
    return JSON.convertValue(object, Map.class);
  }

  private static Optional<String> difference(
      String path, Object wanted, Object found, boolean quantity) {
    if (wanted instanceof Map<?, ?> map && found instanceof Map<?, ?> other) {
      return entries(path, map, other, quantity);
    }
    if (wanted instanceof List<?> list && found instanceof List<?> other) {
      List<String> keys = KEYS.get(path.substring(path.lastIndexOf('.') + 1));
      if (keys != null) {
        return named(path, list, other, quantity, keys);
      }
      return list.size() == other.size()
          ? each(path, list, other, quantity)
          : text(path, list, other);
    }
    return wanted.equals(found) || (quantity && sameQuantity(wanted, found))
        ? Optional.empty()
        : text(path, wanted, found);
  }

  private static Optional<String> entries(
      String path, Map<?, ?> wanted, Map<?, ?> found, boolean quantity) {
    for (Map.Entry<?, ?> entry : wanted.entrySet()) {
      String name = String.valueOf(entry.getKey());
      Object value = entry.getValue();
      Object other = found.get(name);
      Optional<String> difference;
      if (value == null || (other == null && isZero(value))) {
        continue;
      } else if (other == null) {
        difference = text(path + "." + name, value, "nothing");
      } else if (SELECTORS.contains(name) && size(value) != size(other)) {
        difference = text(path + "." + name, value, other);
      } else {
        difference =
            difference(path + "." + name, value, other, quantity || QUANTITIES.contains(name));
      }
      if (difference.isPresent()) {
        return difference;
      }
    }
    return Optional.empty();
  }

  /**
   * Counts the entries that affect a selector. An entry with an empty string counts, because it
   * selects only pods whose label has that empty value. Empty lists and maps do not restrict the
   * selection, so they do not count.
   */
  private static long size(Object found) {
    return found instanceof Map<?, ?> map
        ? map.values().stream()
            .filter(value -> value != null && !value.equals(Map.of()) && !value.equals(List.of()))
            .count()
        : 0;
  }

  private static Optional<String> named(
      String path, List<?> wanted, List<?> found, boolean quantity, List<String> keys) {
    for (Object item : wanted) {
      String name = name(item, keys);
      Optional<?> same = found.stream().filter(other -> name(other, keys).equals(name)).findFirst();
      Optional<String> difference =
          same.isPresent()
              ? difference("%s[%s]".formatted(path, name), item, same.get(), quantity)
              : text("%s[%s]".formatted(path, name), item, "nothing");
      if (difference.isPresent()) {
        return difference;
      }
    }
    return Optional.empty();
  }

  private static String name(Object item, List<String> keys) {
    return item instanceof Map<?, ?> map
        ? keys.stream()
            .filter(map::containsKey)
            .map(key -> String.valueOf(map.get(key)))
            .collect(joining(" "))
        : String.valueOf(item);
  }

  private static Optional<String> each(
      String path, List<?> wanted, List<?> found, boolean quantity) {
    for (int i = 0; i < wanted.size(); i++) {
      var difference =
          difference("%s[%d]".formatted(path, i), wanted.get(i), found.get(i), quantity);
      if (difference.isPresent()) {
        return difference;
      }
    }
    return Optional.empty();
  }

  /** Whether a value is empty, false or zero. The API server omits such values. */
  private static boolean isZero(Object value) {
    return switch (value) {
      case Map<?, ?> map -> map.isEmpty();
      case List<?> list -> list.isEmpty();
      case Boolean flag -> !flag;
      case Number number -> number.doubleValue() == 0;
      default -> value.equals("");
    };
  }

  /** Compares quantities by amount, because the API server rewrites 1024Mi as 1Gi. */
  private static boolean sameQuantity(Object wanted, Object found) {
    try {
      return wanted instanceof String a
          && found instanceof String b
          && Quantity.parse(a)
                  .getNumericalAmount()
                  .compareTo(Quantity.parse(b).getNumericalAmount())
              == 0;
    } catch (IllegalArgumentException e) {
      return false; // The values are not quantities, and they differ as text.
    }
  }

  private static Optional<String> text(String path, Object wanted, Object found) {
    return Optional.of("%s: wanted %s, found %s".formatted(path, wanted, found));
  }
}
