package sys.storage.harness.linearizability.order;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sys.storage.harness.linearizability.history.Operation;
import sys.storage.harness.linearizability.model.Model;

/**
 * Finds two reads that cannot be ordered either way, in models whose states never recur, such as a
 * string that is only appended to. A search would have to try every order of all earlier operations
 * to find such a violation.
 *
 * <p>In any order, one of two reads a and b comes first, say a. The state at that point is the one
 * that a saw, and b must be legal in a later state. So a cannot come first if b is {@linkplain
 * Model#lost lost} from the state that a saw, or if b returned before a was called. The two reads
 * are a violation if neither can come first.
 *
 * <p>Candidate pairs are found by inserting the reads into a sorted chain, which takes O(n log n)
 * calls to the model. Each reported pair is checked directly, independently of the chain.
 */
final class DivergedReads<S, I, O> {

  private record Read<S, I, O>(Operation<I, O> operation, O output, S state) {}

  private final Model<S, I, O> model;
  private final List<Read<S, I, O>> chain = new ArrayList<>();

  private DivergedReads(Model<S, I, O> model) {
    this.model = model;
  }

  /**
   * Looks for two reads that conflict.
   *
   * @param operations the operations of one partition, sorted by call time
   */
  static <S, I, O> Proposal<I, O> propose(Model<S, I, O> model, List<Operation<I, O>> operations) {
    var reads =
        new DivergedReads<>(model.narrowedTo(operations.stream().map(Operation::input).toList()));
    for (Operation<I, O> operation : operations) {
      Optional<O> output = operation.output();
      Optional<S> state = output.flatMap(it -> model.seenBy(operation.input(), it));
      if (state.isPresent()) {
        var other = reads.insert(new Read<>(operation, output.orElseThrow(), state.get()));
        if (other.isPresent()) {
          return conflict(model, operations, operation, other.get());
        }
      }
    }
    return reads
        .outdated()
        .map(pair -> conflict(model, operations, pair.getFirst(), pair.getLast()))
        .orElseGet(Proposal.NotApplicable::new);
  }

  /**
   * Inserts a read into the chain, after all reads that can precede it. If the binary search meets
   * a read that can neither precede nor follow it, returns that read instead.
   */
  private Optional<Operation<I, O>> insert(Read<S, I, O> read) {
    int low = 0;
    int high = chain.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      Read<S, I, O> other = chain.get(middle);
      if (canFollow(read, other)) {
        low = middle + 1;
      } else if (canFollow(other, read)) {
        high = middle;
      } else {
        return Optional.of(other.operation());
      }
    }
    chain.add(low, read);
    return Optional.empty();
  }

  /**
   * Finds two reads where the second was called after the first returned, but saw an older state.
   */
  private Optional<List<Operation<I, O>>> outdated() {
    // Track the read that returned first, among the reads of later states and of the same state.
    Optional<Read<S, I, O>> later = Optional.empty();
    Optional<Read<S, I, O>> same = Optional.empty();
    for (Read<S, I, O> read : chain.reversed()) {
      if (same.isPresent() && !canFollow(read, same.get())) {
        later = Optional.of(firstToReturn(later, same.get()));
        same = Optional.empty();
      }
      if (later.isPresent()
          && later.get().operation().returnTime() < read.operation().callTime()
          && !canFollow(read, later.get())) {
        return Optional.of(List.of(later.get().operation(), read.operation()));
      }
      same = Optional.of(firstToReturn(same, read));
    }
    return Optional.empty();
  }

  private static <S, I, O> Read<S, I, O> firstToReturn(
      Optional<Read<S, I, O>> one, Read<S, I, O> other) {
    return one.filter(it -> it.operation().returnTime() <= other.operation().returnTime())
        .orElse(other);
  }

  private boolean canFollow(Read<S, I, O> later, Read<S, I, O> earlier) {
    return !model.lost(earlier.state(), later.operation().input(), later.output());
  }

  /** Returns a conflict of the two reads and all operations that may change the state. */
  private static <S, I, O> Proposal<I, O> conflict(
      Model<S, I, O> model,
      List<Operation<I, O>> operations,
      Operation<I, O> one,
      Operation<I, O> other) {
    return new Proposal.Conflict<>(
        operations.stream()
            .filter(operation ->
                operation.equals(one)
                    || operation.equals(other)
                    || !model.footprint(operation.input(), operation.output()).readOnly())
            .toList());
  }
}
