package sys.storage.harness.linearizability.model;

/**
 * What a model guarantees about an operation with a given input and output, in every state. The
 * search, the shortcuts and the minimizer rely on these guarantees, so a wrong footprint causes
 * wrong verdicts. {@link #anything()} guarantees nothing and is always correct.
 *
 * <p>In these comments, "the value" represents the whole state of a partition.
 */
public sealed interface Footprint {

  /** Legal exactly when the value is {@code value}; never changes the state. */
  record Reads(Object value) implements Footprint {}

  /** Legal in every state. The resulting state depends only on {@code value}. */
  record Writes(Object value) implements Footprint {}

  /** If the operation changes the state, the value changes from {@code read} to {@code written}. */
  record Updates(Object read, Object written) implements Footprint {}

  /** Never changes the state; legal in some states. */
  record Observes() implements Footprint {}

  /**
   * The footprints of queue operations. The value is the list of elements, which is initially
   * empty. No other kind of operation may access it.
   */
  sealed interface OfQueue extends Footprint {}

  /** Legal in every state; adds the element at the tail. */
  record Enqueues(Object element) implements OfQueue {}

  /** Legal exactly when the element is at the head; removes it. */
  record Dequeues(Object element) implements OfQueue {}

  /** Legal in every state; removes the head if there is one. */
  record DequeuesSomething() implements OfQueue {}

  /** Legal exactly when there are no elements; never changes the state. */
  record FindsNothing() implements OfQueue {}

  /** Guarantees nothing. */
  record Anything() implements Footprint {}

  static Footprint anything() {
    return new Anything();
  }

  /** Returns whether the operation never changes the state. */
  default boolean readOnly() {
    return switch (this) {
      case Reads unused -> true;
      case Observes unused -> true;
      case FindsNothing unused -> true;
      case Writes unused -> false;
      case Updates unused -> false;
      case Enqueues unused -> false;
      case Dequeues unused -> false;
      case DequeuesSomething unused -> false;
      case Anything unused -> false;
    };
  }

  /** Returns whether the operation is always legal and replaces the whole state. */
  default boolean overwrites() {
    return this instanceof Writes;
  }
}
