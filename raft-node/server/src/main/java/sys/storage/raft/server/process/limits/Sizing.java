package sys.storage.raft.server.process.limits;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.client.settings.MemorySplit;

/**
 * Decides which sizes a JVM should have under its cgroup's limits. Explicit sizes stay if they fit.
 * Otherwise they are lowered, because a full member still serves, and a killed one does not.
 *
 * @param options the options of the running JVM
 * @param visibleProcessors the number of processors that it sees
 */
record Sizing(CgroupLimits limits, List<String> options, int visibleProcessors) {

  /** Separates the options that the process was started with from the corrections. */
  private static final String CORRECTED = "-Draft.fittedToCgroup=true";

  /** Returns the options to append; none if the JVM is right, or has already been corrected. */
  List<String> corrections() {
    if (options.contains(CORRECTED)) {
      return List.of();
    }
    var added = new ArrayList<String>();
    MemorySplit memory = memory();
    if (!memory.equals(requested().memory())) {
      added.add(JvmSizes.HEAP + memory.heap() + "m");
      added.add(JvmSizes.DATA + memory.data() + "m");
      if (JvmSizes.startsWithMoreHeap(options, memory.heap())) {
        added.add("-Xms" + memory.heap() + "m");
      }
    }
    if (mostProcessors() < visibleProcessors) {
      added.add(JvmSizes.PROCESSORS + mostProcessors());
    }
    if (!added.isEmpty()) {
      added.addFirst(CORRECTED);
    }
    return added;
  }

  /** Returns what does not fit, and what to do. */
  Optional<String> problem() {
    var problems = new ArrayList<String>();
    limits.memory().ifPresent(limit -> memoryProblem(limit).ifPresent(problems::add));
    threadProblem().ifPresent(problems::add);
    return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
  }

  JvmSizes requested() {
    return JvmSizes.of(options.stream().takeWhile(it -> !it.equals(CORRECTED)).toList());
  }

  MemorySplit running() {
    return JvmSizes.of(options).memory();
  }

  private MemorySplit memory() {
    JvmSizes asked = requested();
    if (limits.memory().isEmpty()) {
      return asked.memory();
    }
    long limit = limits.memory().getAsLong();
    long room = limit - MemorySplit.reserve(limit);
    long usualHeap = MemorySplit.of(limit).heap();
    long mostData = room;
    if (limits.memoryIsShared()) {
      usualHeap = Math.min(usualHeap, MemorySplit.DEFAULTS.heap());
      mostData = MemorySplit.DEFAULTS.data();
    }
    // The heap gives way first, because the member may already hold the data. An explicit heap
    // keeps its usual part, since both sizes may come from a limit that has been lowered.
    long besideData = room - asked.data().orElse(MemorySplit.SMALLEST_DATA);
    long heap = usualHeap;
    if (asked.heap().isPresent()) {
      long wanted = asked.heap().getAsLong();
      long lowered = asked.data().isPresent() ? Math.max(usualHeap, besideData) : usualHeap;
      heap = wanted <= besideData ? wanted : Math.min(wanted, lowered);
    } else if (besideData >= MemorySplit.SMALLEST_HEAP) {
      heap = Math.min(usualHeap, besideData);
    }
    long data = asked.data().orElse(Math.max(MemorySplit.LEAST_DATA, mostData));
    return new MemorySplit(heap, Math.min(data, Math.max(MemorySplit.LEAST_DATA, room - heap)));
  }

  /** An explicit count may exceed the CPU quota, which slows a member but does not end it. */
  private long mostProcessors() {
    int affordable = ThreadBudget.of(limits).processors();
    return requested().processors().isPresent()
        ? affordable
        : Math.min(affordable, limits.processors().orElse(affordable));
  }

  private Optional<String> memoryProblem(long limit) {
    MemorySplit running = running();
    if (limit < MemorySplit.SMALLEST_LIMIT) {
      return Optional.of(
          "the memory limit is %d MiB, so the member may be killed: raise it to at least %d MiB"
              .formatted(limit, MemorySplit.SMALLEST_LIMIT));
    }
    if (!running.fits(limit)) {
      return Optional.of(
          ("the member runs with %s, and may be killed at its memory limit of %d MiB: raise the"
                  + " limit, or restart the member")
              .formatted(text(running), limit));
    }
    JvmSizes asked = requested();
    var wanted =
        new MemorySplit(asked.heap().orElse(running.heap()), asked.data().orElse(running.data()));
    if (wanted.equals(running)) {
      return Optional.empty();
    }
    return Optional.of(
        ("the settings ask for %s, but the member uses %s, under a memory limit of %d MiB: restart"
                + " it with a higher limit, or with less RAFT_HEAP and RAFT_DIRECT_MEMORY")
            .formatted(text(wanted), text(running), limit));
  }

  private Optional<String> threadProblem() {
    ThreadBudget budget = ThreadBudget.of(limits);
    if (budget.threads() < ThreadBudget.FEWEST) {
      return Optional.of(
          "the limit on tasks is %d: raise pids.max (TasksMax, podPidsLimit) to at least %d"
              .formatted(budget.threads(), ThreadBudget.FEWEST));
    }
    long asked = requested().processors().orElse(0);
    return asked <= budget.processors()
        ? Optional.empty()
        : Optional.of(
            ("%s%d does not fit, because the limits on memory and tasks allow %d threads, enough"
                    + " for %d processors: remove the option, or raise the limits")
                .formatted(JvmSizes.PROCESSORS, asked, budget.threads(), budget.processors()));
  }

  static String text(MemorySplit memory) {
    return "%d MiB of heap and %d MiB for data".formatted(memory.heap(), memory.data());
  }
}
