package sys.storage.harness.spec;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Moves each step of a member to the moment at which it reaches the disk, and drops the steps that
 * a crash has lost. A vote or an acknowledgement that is counted too early then lacks its step.
 */
final class DurableOrder {

  private final List<Step> ordered = new ArrayList<>();
  private final Map<String, Disk> disksByName = new TreeMap<>();

  private record Waiting(Step step, long batch) {}

  private DurableOrder() {}

  static List<Step> of(List<Step> trace) {
    var order = new DurableOrder();
    trace.forEach(order::add);
    // The steps that are still in memory at the end must be legal too.
    order.disksByName.values().forEach(disk -> disk.sync(Long.MAX_VALUE));
    return order.ordered;
  }

  private void add(Step step) {
    Disk disk = disksByName.computeIfAbsent(step.name(), _ -> new Disk(step));
    if (step.action() == Action.RESTART) {
      if (disk.start.member().equals(step.member())) {
        disk.recover(step);
      } else {
        ordered.add(disk.start.implies(Action.WIPE));
      }
      disksByName.put(step.name(), new Disk(step));
    }
    switch (step.action().effect) {
      case AT_ONCE -> ordered.add(step);
      case WHEN_DURABLE -> disk.turn.add(step);
      case APPENDS -> {
        ordered.add(step);
        disk.turn.add(step.implies(Action.REPLICATE, Long.toString(step.log().index())));
      }
      case NONE -> {
        if (step.action() == Action.END_TURN) {
          disk.endTurn(step.number(0));
        } else {
          disk.sync(step.number(0));
        }
      }
    }
  }

  /** The steps of one process that are not durable yet. */
  private final class Disk {
    private final Step start;
    private final List<Step> turn = new ArrayList<>();
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private long durableBatch;
    private Step.LogEnd stored;

    Disk(Step start) {
      this.start = start;
      this.stored = start.log();
    }

    void endTurn(long batch) {
      turn.forEach(step -> waiting.add(new Waiting(step, batch)));
      turn.clear();
      sync(durableBatch);
    }

    void sync(long batch) {
      durableBatch = Math.max(durableBatch, batch);
      while (!waiting.isEmpty() && waiting.getFirst().batch() <= durableBatch) {
        store(waiting.removeFirst().step());
      }
    }

    private void store(Step step) {
      ordered.add(step);
      stored = step.log();
    }

    /**
     * Keeps the unconfirmed steps that the restart shows to have reached the disk. A wrong guess
     * cannot hide a fault, because TLC compares the result with what the member has found.
     */
    void recover(Step restart) {
      List<Step> steps = waiting.stream().map(Waiting::step).toList();
      int written = steps.stream().map(Step::log).toList().lastIndexOf(restart.log()) + 1;
      boolean newSnapshot =
          written == 0
              && !stored.equals(restart.log())
              && restart.number(0) == restart.log().index();
      steps.stream()
          .limit(newSnapshot ? steps.size() : written)
          .filter(step -> survived(step, restart))
          .forEach(this::store);
      if (newSnapshot) {
        store(restart.implies(Action.INSTALL_SNAPSHOT));
      }
    }
  }

  private static boolean survived(Step step, Step restart) {
    return switch (step.action()) {
      // A batch writes these before it writes the term.
      case TRUNCATE, INSTALL_SNAPSHOT -> true;
      case VOTE ->
          step.term() < restart.term()
              || (step.term() == restart.term() && !restart.members(1).isEmpty());
      case LEAVE_JOINT -> false;
      default -> step.term() <= restart.term();
    };
  }
}
