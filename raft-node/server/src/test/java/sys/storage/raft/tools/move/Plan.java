package sys.storage.raft.tools.move;

import java.util.Random;
import java.util.SplittableRandom;

/**
 * What a seed decides in advance. Any 20 consecutive seeds have each combination of processes and
 * TLS, and any 12 each combination of TLS, port and undo.
 *
 * @param processes whether each member has its own JVM, which costs several times the CPU time
 * @param secure whether both stores use TLS and users
 * @param samePort whether the members wait for etcd's own addresses, so that clients keep theirs
 * @param undo whether a first switch is undone
 * @param gateway whether the members reach etcd through a {@link Gateway}
 */
record Plan(
    long seed,
    boolean faults,
    boolean processes,
    boolean secure,
    boolean samePort,
    boolean undo,
    boolean gateway) {
  static Plan of(long seed) {
    return new Plan(
        seed, true, seed % 5 == 0, seed % 4 >= 2, seed % 2 == 0, seed % 3 == 0, seed % 3 != 0);
  }

  static Plan withoutFaults() {
    return new Plan(0, false, false, false, false, false, false);
  }

  /** A run in which a test sets up one fault by itself. */
  static Plan scripted(boolean secure) {
    return new Plan(0, false, false, secure, false, false, true);
  }

  boolean restoresEtcd() {
    return seed % 3 == 1;
  }

  boolean partitions() {
    return seed % 3 == 2;
  }

  boolean raisesOtherAlarm() {
    return seed % 2 == 1;
  }

  /** Mixes the seed, because the first draws of {@link Random} barely differ for small seeds. */
  Random random(String purpose) {
    return new Random(new SplittableRandom(seed + purpose.hashCode()).nextLong());
  }
}
