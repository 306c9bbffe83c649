package sys.storage.harness.linearizability.order;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sys.storage.harness.linearizability.history.Operation;
import sys.storage.harness.linearizability.history.Outcome;
import sys.storage.harness.linearizability.model.Footprint;
import sys.storage.harness.linearizability.model.Model;
import sys.storage.harness.linearizability.model.Step;

/**
 * Decides histories of a register whose writes are all distinct, in O(n log n) time. The method is
 * from Gibbons and Korach, "Testing shared memories" (1997), extended to unknown writes.
 *
 * <p>A cluster is a write together with the reads of its value. Each cluster is contiguous in a
 * linearization. Let f be the earliest return and s the latest call in a cluster. Cluster a cannot
 * precede cluster b exactly when an operation of b returns before one of a is called, that is, f(b)
 * &lt; s(a). Two clusters therefore conflict when f(a) &lt; s(b) and f(b) &lt; s(a). If no clusters
 * conflict, and no read returns before its write is called, sorting by min(f, s) gives a
 * linearization.
 *
 * <p>An unknown write never returns, so it does not count towards f. It is omitted if no read saw
 * it. The reads of the initial value form a cluster whose write returned before the history began.
 *
 * <p>The method applies if all operations are {@link Footprint.Reads} or {@link Footprint.Writes},
 * each value is written once, and no write repeats the initial value.
 */
public final class DistinctValues {

  private static final class Cluster<I, O> {
    final List<Operation<I, O>> operations = new ArrayList<>();
    boolean written;
    boolean read;
    boolean orphan;
    long leastReturn = Long.MAX_VALUE;
    long greatestCall = Long.MIN_VALUE;

    void add(Operation<I, O> operation) {
      operations.add(operation);
      if (operation.isOk()) {
        leastReturn = Math.min(leastReturn, operation.returnTime());
      }
      greatestCall = Math.max(greatestCall, operation.callTime());
    }

    /** The left end of the cluster's zone. */
    long start() {
      return Math.min(leastReturn, greatestCall);
    }

    /** Returns whether all operations overlap at some instant, so the cluster acts as a point. */
    boolean isBackward() {
      return greatestCall <= leastReturn;
    }

    boolean conflictsWith(Cluster<I, O> other) {
      return leastReturn < other.greatestCall && other.leastReturn < greatestCall;
    }
  }

  private DistinctValues() {}

  /**
   * Decides a partition, if this method applies to it.
   *
   * @param operations the operations of one partition, sorted by call time
   */
  public static <S, I, O> Proposal<I, O> propose(
      Model<S, I, O> model, List<Operation<I, O>> operations) {
    Optional<List<Cluster<I, O>>> clusters = clusters(model, operations);
    if (clusters.isEmpty()) {
      return new Proposal.NotApplicable<>();
    }
    List<Cluster<I, O>> sorted = clusters.get();
    for (Cluster<I, O> cluster : sorted) {
      if (cluster.orphan) {
        return new Proposal.Conflict<>(List.copyOf(cluster.operations));
      }
    }
    // A point at the start of another zone sorts first, because it may not fit after that zone.
    sorted.sort(
        Comparator.comparingLong((Cluster<I, O> cluster) -> cluster.start())
            .thenComparing(cluster -> !cluster.isBackward()));
    Cluster<I, O> reaching = null;
    for (Cluster<I, O> cluster : sorted) {
      // Among the zones that started earlier, only a forward zone can conflict. It is enough to
      // check the one that extends furthest.
      if (reaching != null && reaching.conflictsWith(cluster)) {
        var both = new ArrayList<>(reaching.operations);
        both.addAll(cluster.operations);
        both.sort(Comparator.comparingLong(Operation::callTime));
        return new Proposal.Conflict<>(List.copyOf(both));
      }
      if (!cluster.isBackward()
          && (reaching == null || cluster.greatestCall > reaching.greatestCall)) {
        reaching = cluster;
      }
    }
    List<Operation<I, O>> order = new ArrayList<>();
    for (Cluster<I, O> cluster : sorted) {
      order.addAll(cluster.operations);
    }
    // This check should never fail. If it does, the search decides the partition.
    return OrderCheck.fault(model, operations, order)
        .<Proposal<I, O>>map(Proposal.Refuted::new)
        .orElseGet(() -> new Proposal.Order<>(order));
  }

  private static <S, I, O> Optional<List<Cluster<I, O>>> clusters(
      Model<S, I, O> model, List<Operation<I, O>> operations) {
    Map<Object, Cluster<I, O>> byValue = new LinkedHashMap<>();
    for (Operation<I, O> operation : operations) {
      if (operation.outcome() instanceof Outcome.Fail<O>) {
        continue;
      }
      switch (model.footprint(operation.input(), operation.output())) {
        case Footprint.Writes(Object value) -> {
          Cluster<I, O> cluster = byValue.computeIfAbsent(value, unused -> new Cluster<>());
          if (cluster.written) {
            return Optional.empty();
          }
          // The write comes first in its cluster, even if a read was called before it.
          cluster.written = true;
          cluster.operations.addFirst(operation);
          if (operation.isOk()) {
            cluster.leastReturn = Math.min(cluster.leastReturn, operation.returnTime());
          }
          cluster.greatestCall = Math.max(cluster.greatestCall, operation.callTime());
        }
        case Footprint.Reads(Object value) -> {
          Cluster<I, O> cluster = byValue.computeIfAbsent(value, unused -> new Cluster<>());
          cluster.read = true;
          cluster.add(operation);
        }
        case Footprint.Observes unused when operation.isInfo() -> {}
        case Footprint.Observes unused -> {
          return Optional.empty();
        }
        case Footprint.Updates unused -> {
          return Optional.empty();
        }
        case Footprint.OfQueue unused -> {
          return Optional.empty();
        }
        case Footprint.Anything unused -> {
          return Optional.empty();
        }
      }
    }
    List<Cluster<I, O>> kept = new ArrayList<>(byValue.size());
    for (Cluster<I, O> cluster : byValue.values()) {
      Operation<I, O> last = cluster.operations.getLast();
      boolean legalAtFirst =
          cluster.read
              && model.step(model.initial(), last.input(), last.output()) instanceof Step.Next<S>;
      if (cluster.written && legalAtFirst) {
        return Optional.empty();
      }
      if (!cluster.written) {
        if (legalAtFirst) {
          cluster.leastReturn = Long.MIN_VALUE;
        } else {
          cluster.orphan = true;
        }
      } else {
        long call = cluster.operations.getFirst().callTime();
        // A write cannot return before its own call, so only a read can make this true.
        cluster.orphan = cluster.leastReturn < call;
      }
      if (cluster.read || cluster.operations.getFirst().isOk()) {
        kept.add(cluster);
      }
    }
    return Optional.of(kept);
  }
}
