package sys.storage.harness.testbed.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * The keys in use. Each key is replaced by a new one after a number of operations. This bounds the
 * history of each key, because checking a longer history costs more. Thread-safe.
 */
final class Keys {

  private final long operationsPerKey;
  private final int[] numbers;
  private final long[] operations;
  private int next;

  Keys(int inUse, long operationsPerKey) {
    this.operationsPerKey = operationsPerKey;
    this.numbers = new int[inUse];
    this.operations = new long[inUse];
    for (int place = 0; place < inUse; place++) {
      numbers[place] = next++;
    }
  }

  /** Picks a random key for the next operation. */
  synchronized String draw(Random random) {
    int place = random.nextInt(numbers.length);
    if (operations[place] == operationsPerKey) {
      numbers[place] = next++;
      operations[place] = 0;
    }
    operations[place]++;
    return Load.key(numbers[place]);
  }

  /** Returns all keys that were ever in use. */
  synchronized List<String> all() {
    var names = new ArrayList<String>();
    for (int number = 0; number < next; number++) {
      names.add(Load.key(number));
    }
    return names;
  }
}
