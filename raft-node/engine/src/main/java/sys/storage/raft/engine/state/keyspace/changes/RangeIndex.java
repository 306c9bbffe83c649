package sys.storage.raft.engine.state.keyspace.changes;

import com.google.common.collect.Comparators;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.keyspace.ContentHash;

/**
 * Finds the key ranges that contain a key, in time logarithmic in the number of ranges. This is an
 * interval tree: a treap that is ordered by the start of each range, and in which each node knows
 * the greatest end below it. Most ranges have only one key. Those are kept in a hash map, which is
 * several times faster. Not thread-safe.
 *
 * @param <T> the value that belongs to a range
 */
public final class RangeIndex<T> {

  private static final Comparator<Optional<Key>> STARTS =
      Comparators.emptiesFirst(Comparator.<Key>naturalOrder());
  private static final Comparator<Optional<Key>> ENDS =
      Comparators.emptiesLast(Comparator.<Key>naturalOrder());

  /** The nodes of one key form a list, which is linked through {@code left} and {@code right}. */
  private final Map<Key, Node<T>> singleKeys = new HashMap<>();

  private @Nullable Node<T> root;
  private long added;

  /** A range in the index. Equal ranges have separate nodes. */
  public static final class Node<T> {
    private final KeyRange range;
    private final T value;
    private final long number;
    private Optional<Key> greatestEnd;
    private @Nullable Node<T> left;
    private @Nullable Node<T> right;

    private Node(KeyRange range, T value, long number) {
      this.range = range;
      this.value = value;
      this.number = number;
      this.greatestEnd = range.to();
    }

    KeyRange range() {
      return range;
    }

    private boolean precedes(Node<T> other) {
      int order = STARTS.compare(range.from(), other.range.from());
      return order == 0 ? number < other.number : order < 0;
    }

    /** A hash stands in for a random priority, so that a simulation is repeatable. */
    private boolean belongsAbove(Node<T> other) {
      return ContentHash.mix(number) > ContentHash.mix(other.number);
    }

    private Node<T> withChildren(@Nullable Node<T> lower, @Nullable Node<T> higher) {
      left = lower;
      right = higher;
      greatestEnd = greater(greater(range.to(), lower), higher);
      return this;
    }

    private static Optional<Key> greater(Optional<Key> end, @Nullable Node<?> tree) {
      return tree == null || ENDS.compare(end, tree.greatestEnd) >= 0 ? end : tree.greatestEnd;
    }
  }

  private record Halves<T>(@Nullable Node<T> lower, @Nullable Node<T> higher) {}

  /** Adds a range, and returns the node with which the range can be removed. */
  public Node<T> add(KeyRange range, T value) {
    var node = new Node<>(range, value, added++);
    Optional<Key> key = range.onlyKey();
    if (key.isPresent()) {
      link(key.get(), node);
    } else {
      Halves<T> halves = split(root, node);
      root = join(join(halves.lower(), node), halves.higher());
    }
    return node;
  }

  /** Removes a node, which must be in the index. */
  public void remove(Node<T> node) {
    node.range
        .onlyKey()
        .ifPresentOrElse(key -> unlink(key, node), () -> root = without(root, node));
  }

  private void link(Key key, Node<T> node) {
    node.right = singleKeys.put(key, node);
    if (node.right != null) {
      node.right.left = node;
    }
  }

  private void unlink(Key key, Node<T> node) {
    if (node.right != null) {
      node.right.left = node.left;
    }
    if (node.left != null) {
      node.left.right = node.right;
    } else if (node.right != null) {
      singleKeys.put(key, node.right);
    } else {
      singleKeys.remove(key);
    }
  }

  private @Nullable Node<T> without(@Nullable Node<T> tree, Node<T> node) {
    if (tree == null) {
      return null;
    }
    if (tree.number == node.number) {
      return join(tree.left, tree.right);
    }
    return node.precedes(tree)
        ? tree.withChildren(without(tree.left, node), tree.right)
        : tree.withChildren(tree.left, without(tree.right, node));
  }

  private Halves<T> split(@Nullable Node<T> tree, Node<T> at) {
    if (tree == null) {
      return new Halves<>(null, null);
    }
    if (tree.precedes(at)) {
      Halves<T> right = split(tree.right, at);
      return new Halves<>(tree.withChildren(tree.left, right.lower()), right.higher());
    }
    Halves<T> left = split(tree.left, at);
    return new Halves<>(left.lower(), tree.withChildren(left.higher(), tree.right));
  }

  private @Nullable Node<T> join(@Nullable Node<T> lower, @Nullable Node<T> higher) {
    if (lower == null || higher == null) {
      return lower == null ? higher : lower;
    }
    return lower.belongsAbove(higher)
        ? lower.withChildren(lower.left, join(lower.right, higher))
        : higher.withChildren(join(lower, higher.left), higher.right);
  }

  /** Visits the value of each range that has a key from {@code first} to {@code last}. */
  public void forEachOverlapping(Key first, Key last, Consumer<T> visit) {
    forEachOverlapping(root, first, last, visit);
    if (first.equals(last)) {
      forEachLinked(singleKeys.get(first), visit);
    } else {
      // Only a revision with hundreds of changes is looked up as a span.
      singleKeys.values().stream()
          .filter(head -> head.range.overlaps(first, last))
          .forEach(head -> forEachLinked(head, visit));
    }
  }

  private void forEachLinked(@Nullable Node<T> head, Consumer<T> visit) {
    // Watches of one key are served in the order of their creation, and the head is the newest.
    Node<T> oldest = head;
    while (oldest != null && oldest.right != null) {
      oldest = oldest.right;
    }
    for (Node<T> node = oldest; node != null; node = node.left) {
      visit.accept(node.value);
    }
  }

  private void forEachOverlapping(@Nullable Node<T> tree, Key first, Key last, Consumer<T> visit) {
    if (tree == null
        || (tree.greatestEnd.isPresent() && tree.greatestEnd.get().compareTo(first) <= 0)) {
      return;
    }
    forEachOverlapping(tree.left, first, last, visit);
    if (tree.range.startsUpTo(last)) {
      if (tree.range.endsBehind(first)) {
        visit.accept(tree.value);
      }
      forEachOverlapping(tree.right, first, last, visit);
    }
  }
}
