package sys.storage.harness.kubernetes.api.apply;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The order of a list's items after an apply: variables of a container, for instance, can only name
 * those before them. The applied items keep the order that they were applied in. The others stay
 * where they were among the items that both lists have.
 */
final class ItemOrder {

  private ItemOrder() {}

  /**
   * The keys of both lists, each once.
   *
   * @param live in their present order
   * @param applied in the order of the configuration
   */
  static Set<String> of(Set<String> live, Set<String> applied) {
    var result = new LinkedHashSet<String>();
    List<String> rest = new ArrayList<>(applied);
    for (String key : live) {
      if (!applied.contains(key)) {
        result.add(key);
      } else if (isNextOfBoth(key, rest, live)) {
        int end = rest.indexOf(key) + 1;
        result.addAll(rest.subList(0, end));
        rest = rest.subList(end, rest.size());
      }
    }
    result.addAll(rest);
    return result;
  }

  private static boolean isNextOfBoth(String key, List<String> rest, Set<String> live) {
    return rest.stream().filter(live::contains).findFirst().filter(key::equals).isPresent();
  }
}
