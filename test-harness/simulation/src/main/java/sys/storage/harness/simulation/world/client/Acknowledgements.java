package sys.storage.harness.simulation.world.client;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import sys.storage.harness.simulation.invariant.Findings;
import sys.storage.harness.simulation.invariant.History;
import sys.storage.harness.simulation.invariant.Violation;
import sys.storage.harness.simulation.world.node.Command;
import sys.storage.harness.simulation.world.node.Write;
import sys.storage.raft.core.log.Entry;

/**
 * Checks the answers to clients for linearizability. Each answer carries its log index. If one
 * operation finished before another began, their indexes must be in that order (section 6.4).
 */
public final class Acknowledgements {

  private final History history;
  private final Findings findings;
  private final Optional<ToldHistory> told;
  private final Map<Long, Long> valueAt = new HashMap<>();
  private long newestIndex;
  private long writes;
  private long reads;

  /**
   * @param told the history in which to record every operation, if there is one
   */
  public Acknowledgements(History history, Findings findings, Optional<ToldHistory> told) {
    this.history = history;
    this.findings = findings;
    this.told = told;
  }

  /** Records the start of a read. Its index must be at least the newest acknowledged index. */
  public OperationStart reads() {
    return new OperationStart(newestIndex, told.map(ToldHistory::now).orElse(0L));
  }

  /** Records the start of a write. Its index must exceed the newest acknowledged index. */
  public OperationStart writes(Write write) {
    OperationStart begun = reads();
    told.ifPresent(it -> it.writes(write, begun.time()));
    return begun;
  }

  /**
   * A write was acknowledged.
   *
   * @param begun the value that {@link #writes(Write)} returned when the write began
   */
  public void written(String node, Write write, long index, OperationStart begun) {
    writes++;
    told.ifPresent(it -> it.written(write, begun.time()));
    long atLeast = begun.newestIndex();
    if (index <= atLeast) {
      findings.report(
          new Violation(
              "LinearizableWrites",
              "%s put a write at index %d, and %d was acknowledged before it began"
                  .formatted(node, index, atLeast)));
    }
    boolean committed =
        history
            .committed(index)
            .filter(entry -> entry.kind() == Entry.Kind.COMMAND)
            .filter(entry -> Command.decode(entry.payload()).equals(write))
            .isPresent();
    if (!committed) {
      findings.report(
          new Violation(
              "AcknowledgedIsCommitted",
              "%s acknowledged %s at index %d, where %s is committed"
                  .formatted(node, write, index, history.committed(index))));
    }
    newestIndex = Math.max(newestIndex, index);
  }

  /**
   * A read was answered.
   *
   * @param begun the value that {@link #reads()} returned when the read began
   */
  public void read(String node, int key, long value, long index, OperationStart begun) {
    reads++;
    told.ifPresent(it -> it.read(key, value, begun.time()));
    long atLeast = begun.newestIndex();
    if (index < atLeast) {
      findings.report(
          new Violation(
              "ReadBarrier",
              "%s answered a read at index %d, and %d was acknowledged before it began"
                  .formatted(node, index, atLeast)));
    }
    long place = index * 31 + key;
    Long other = valueAt.putIfAbsent(place, value);
    if (other != null && other != value) {
      findings.report(
          new Violation(
              "ReadBarrier",
              "%s read %d from key %d at index %d, another node %d"
                  .formatted(node, value, key, index, other)));
    }
    newestIndex = Math.max(newestIndex, index);
  }

  /** How many writes were acknowledged. */
  public long written() {
    return writes;
  }

  /** How many reads were answered. */
  public long read() {
    return reads;
  }
}
