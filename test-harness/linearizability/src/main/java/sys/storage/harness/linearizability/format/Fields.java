package sys.storage.harness.linearizability.format;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gives type-checked access to the fields of one line.
 *
 * @param byName the fields as parsed by {@link Json}
 */
record Fields(Map<String, Object> byName) {

  long number(String name) {
    if (byName.get(name) instanceof Long number) {
      return number;
    }
    throw new IllegalArgumentException(
        byName.containsKey(name)
            ? "%s must be a whole number, found \"%s\"".formatted(name, byName.get(name))
            : "%s is missing".formatted(name));
  }

  String text(String name) {
    return optionalText(name)
        .orElseThrow(() -> new IllegalArgumentException("%s is missing".formatted(name)));
  }

  Optional<String> optionalText(String name) {
    return optional(name, String.class, "a string");
  }

  Optional<Boolean> flag(String name) {
    return optional(name, Boolean.class, "true or false");
  }

  private <T> Optional<T> optional(String name, Class<T> type, String expected) {
    Object value = byName.get(name);
    if (value != null && !type.isInstance(value)) {
      throw new IllegalArgumentException("%s must be %s".formatted(name, expected));
    }
    return Optional.ofNullable(value).map(type::cast);
  }

  /** Returns a list of strings, which is empty if the field is absent. */
  List<String> texts(String name) {
    Object value = byName.get(name);
    if (value == null) {
      return List.of();
    }
    if (value instanceof List<?> list) {
      return list.stream().map(String.class::cast).toList();
    }
    throw new IllegalArgumentException("%s must be a list of strings".formatted(name));
  }
}
