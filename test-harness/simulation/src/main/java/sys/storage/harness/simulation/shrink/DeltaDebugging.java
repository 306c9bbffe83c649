package sys.storage.harness.simulation.shrink;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Shortens a list as far as possible while a predicate still holds, using delta debugging by
 * complements (Zeller and Hildebrandt 2002). No single element can be removed from the result.
 */
final class DeltaDebugging {

  private DeltaDebugging() {}

  /**
   * Tries removing all elements, then each half, each quarter, and so on down to single elements.
   *
   * @param fails must hold for the whole list; it is called only on shorter candidates
   * @return a subsequence of the list for which the predicate also holds
   */
  static <T> List<T> minimise(List<T> all, Predicate<List<T>> fails) {
    List<T> kept = List.copyOf(all);
    int size = kept.size();
    while (!kept.isEmpty()) {
      int before = kept.size();
      kept = without(kept, size, fails);
      if (size == 1 && kept.size() == before) {
        break;
      }
      size = Math.clamp(size / 2, 1, Math.max(1, kept.size()));
    }
    return kept;
  }

  /**
   * Tries removing each chunk of one size. Starts at the end, because the other elements depend
   * least on the last ones.
   */
  private static <T> List<T> without(List<T> all, int size, Predicate<List<T>> fails) {
    List<T> kept = all;
    int end = all.size();
    while (end > 0) {
      int start = Math.max(0, end - size);
      var candidate = new ArrayList<>(kept.subList(0, start));
      candidate.addAll(kept.subList(end, kept.size()));
      if (fails.test(candidate)) {
        kept = candidate;
      }
      end = start;
    }
    return kept;
  }
}
