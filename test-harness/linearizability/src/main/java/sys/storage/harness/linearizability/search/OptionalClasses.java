package sys.storage.harness.linearizability.search;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Caches which classes of optional operations are relevant, so that the search need not scan
 * thousands of them in each configuration. An overwrite always results in the same state, so the
 * overwrites that make a symbol legal are computed once per symbol. The other classes that change a
 * state are computed once per state.
 */
final class OptionalClasses {

  private static final int MOST_REMEMBERED = 1 << 20;

  private final Problem<?, ?, ?> problem;
  private final StepTable<?, ?, ?> steps;
  private final int[] overwrites;
  private final int[] others;

  /** For each class in {@link #overwrites}, the resulting state. */
  private final int[] left;

  private final Map<Integer, int[]> enabling = new HashMap<>();
  private final Map<Integer, int[]> feeding = new HashMap<>();
  private final Map<Integer, int[]> changing = new HashMap<>();
  private int remembered;

  OptionalClasses(Problem<?, ?, ?> problem, StepTable<?, ?, ?> steps, int someState) {
    this.problem = problem;
    this.steps = steps;
    int[] found = new int[problem.classes.length];
    int[] rest = new int[problem.classes.length];
    int foundCount = 0;
    int restCount = 0;
    left = new int[problem.classes.length];
    for (int group = 0; group < problem.classes.length; group++) {
      if (problem.overwrites[problem.classSymbol[group]]) {
        left[group] = steps.after(someState, problem.classSymbol[group]);
        found[foundCount++] = group;
      } else {
        rest[restCount++] = group;
      }
    }
    overwrites = Arrays.copyOf(found, foundCount);
    others = Arrays.copyOf(rest, restCount);
  }

  /** The overwrites after which an operation with this symbol is legal. */
  int[] enabling(int symbol) {
    int[] known = enabling.get(symbol);
    if (known != null) {
      return known;
    }
    int[] found = new int[overwrites.length];
    int count = 0;
    for (int group : overwrites) {
      if (steps.after(left[group], symbol) != StepTable.REFUSED) {
        found[count++] = group;
      }
    }
    return remember(enabling, symbol, Arrays.copyOf(found, count));
  }

  /** Returns the overwrites after which the given non-overwrite class would change the state. */
  int[] feeding(int follower) {
    int[] known = feeding.get(follower);
    if (known != null) {
      return known;
    }
    int[] found = new int[overwrites.length];
    int count = 0;
    for (int group : overwrites) {
      int after = steps.after(left[group], problem.classSymbol[follower]);
      if (after != StepTable.REFUSED && after != left[group]) {
        found[count++] = group;
      }
    }
    return remember(feeding, follower, Arrays.copyOf(found, count));
  }

  /** Returns the non-overwrite classes that are legal in this state and change it. */
  int[] changing(int state) {
    int[] known = changing.get(state);
    if (known != null) {
      return known;
    }
    int[] found = new int[others.length];
    int count = 0;
    for (int group : others) {
      int after = steps.after(state, problem.classSymbol[group]);
      if (after != StepTable.REFUSED && after != state) {
        found[count++] = group;
      }
    }
    return remember(changing, state, Arrays.copyOf(found, count));
  }

  /** Returns the state that results from an overwrite. */
  int left(int group) {
    return left[group];
  }

  /** Returns all classes that are not overwrites. */
  int[] others() {
    return others;
  }

  private int[] remember(Map<Integer, int[]> lists, int key, int[] list) {
    remembered += list.length + 8;
    if (remembered > MOST_REMEMBERED) {
      enabling.clear();
      feeding.clear();
      changing.clear();
      remembered = list.length;
    }
    lists.put(key, list);
    return list;
  }
}
