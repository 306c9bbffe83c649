package sys.storage.harness.lab.reproduction;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The actions and observations that a schedule can make on a cluster. Members are identified by
 * their ordinals. A call throws {@link NotReproduced} if a fault cannot be injected or no member
 * responds.
 */
interface Scene {

  /** Returns the pod name for an ordinal. */
  String name(int member);

  /** Creates the cluster with three voters, and returns when they are ready. */
  void create();

  /** Requests a leadership transfer. Several calls may be needed before the transfer happens. */
  void transferLeadership(int from, int to);

  /** Returns a member's status, or empty if the member does not respond. */
  Optional<Seen> look(int member);

  /** Blocks all links between two sides, at both ends. Replaces these members' previous cuts. */
  default void cut(Set<Integer> left, Set<Integer> right) {
    cutAt(left, right);
    cutAt(right, left);
  }

  /** Like {@link #cut}, but only at the left side's members. The right side need not exist yet. */
  void cutAt(Set<Integer> left, Set<Integer> right);

  /**
   * Probes every link between two sides with one message.
   *
   * @return a description of an open link; empty if all links are cut
   */
  Optional<String> openWay(Set<Integer> left, Set<Integer> right);

  /** Returns how many messages {@code by} has received from {@code from} since it last started. */
  long heard(int by, int from);

  /** Drops the messages with entries that one member sends to the others. Heartbeats still pass. */
  void dropEntries(int from, Set<Integer> to);

  /** Returns how many messages {@link #dropEntries} has dropped. */
  long entriesDropped(int from);

  /** Removes all faults, and returns once every link works again. */
  void heal();

  /** Asks the operator to scale to the given number of members. */
  void scale(int replicas);

  /** Deletes a member's disk and kills the member. It restarts with its name and an empty disk. */
  void wipe(int member);

  Reply put(int at, String key, String value);

  /** Writes another key the given number of times, and ignores the outcomes. */
  void fill(int at, int writes);

  /** A linearizable read. */
  Reply get(int at, String key);

  /**
   * Waits for a condition, and returns whether it became true in time. The limit grows on a busy
   * machine.
   */
  boolean within(Duration limit, BooleanSupplier holds);
}
