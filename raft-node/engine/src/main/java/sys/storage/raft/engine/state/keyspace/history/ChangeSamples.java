package sys.storage.raft.engine.state.keyspace.history;

import com.google.common.hash.Hashing;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeSet;
import sys.storage.raft.engine.state.command.Key;

/**
 * A random sample of the history's changes, sorted by key and position. The sample leads into the
 * middle of a key's list of changes, like the upper level of a skip list. Not thread-safe.
 */
final class ChangeSamples {

  /** One in this many changes is sampled. A sample takes about 80 bytes of heap. */
  private static final int CHANGES_PER_SAMPLE = 256;

  private record Sample(long keyHash, long position) {}

  private final SplittableRandom random = new SplittableRandom(0);
  private final ArrayDeque<Sample> byPosition = new ArrayDeque<>();
  private final NavigableSet<Sample> byKey =
      new TreeSet<>(Comparator.comparingLong(Sample::keyHash).thenComparingLong(Sample::position));

  void offer(Key key, long position) {
    if (random.nextInt(CHANGES_PER_SAMPLE) == 0) {
      var sample = new Sample(hash(key), position);
      byPosition.add(sample);
      byKey.add(sample);
    }
  }

  /** Returns the first sampled position from a position on whose key has the hash of this key. */
  OptionalLong firstFrom(Key key, long position) {
    long keyHash = hash(key);
    Sample found = byKey.ceiling(new Sample(keyHash, position));
    return found != null && found.keyHash() == keyHash
        ? OptionalLong.of(found.position())
        : OptionalLong.empty();
  }

  void dropBefore(long position) {
    while (!byPosition.isEmpty() && byPosition.getFirst().position() < position) {
      byKey.remove(byPosition.removeFirst());
    }
  }

  private static long hash(Key key) {
    return Hashing.farmHashFingerprint64().hashBytes(key.bytes()).asLong();
  }
}
