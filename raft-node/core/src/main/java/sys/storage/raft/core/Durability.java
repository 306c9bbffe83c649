package sys.storage.raft.core;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import sys.storage.raft.core.message.Message;

/**
 * Tracks what is on disk, the batches that are not confirmed yet, and the messages that wait for
 * those batches.
 *
 * <p>The durable index is safe against an ABA race. Suppose that batch 1 writes entry 5 of term 1,
 * and batch 2 replaces it with entry 5 of term 2. When batch 1 is confirmed, entry 5 must not count
 * as durable. A truncation therefore immediately lowers the last index of every open batch.
 */
final class Durability {

  private static final int MAX_HELD_MESSAGES = 4_096;

  private final ArrayDeque<OpenBatch> open = new ArrayDeque<>();
  private long issued;
  private long durableIndex;
  private long durableTerm;

  Durability(long durableIndex, long durableTerm) {
    this.durableIndex = durableIndex;
    this.durableTerm = durableTerm;
  }

  /** The last index up to which the log on disk matches the log in memory. */
  long durableIndex() {
    return durableIndex;
  }

  /** The term that this node would remember if it crashed now. */
  long durableTerm() {
    return durableTerm;
  }

  boolean isIdle() {
    return open.isEmpty();
  }

  /** Number of the first batch that is not confirmed; 0 when all are. */
  long oldestOpen() {
    return open.isEmpty() ? 0 : open.getFirst().number;
  }

  /** The number that the next batch will have. */
  long nextNumber() {
    return issued + 1;
  }

  /** Opens the next batch; when it is durable, so is the log up to {@code lastIndex}. */
  void issue(long lastIndex, long term, List<Message> held) {
    issued++;
    open.add(new OpenBatch(issued, lastIndex, term, new ArrayList<>(held)));
  }

  /**
   * Holds messages until the newest open batch is durable. Responses to heartbeats pile up while a
   * disk hangs, so messages beyond a limit are dropped, as a network might drop them.
   */
  void hold(List<Message> messages) {
    List<Message> held = open.getLast().held;
    int room = Math.max(0, MAX_HELD_MESSAGES - held.size());
    held.addAll(messages.subList(0, Math.min(room, messages.size())));
  }

  /**
   * Records a truncation: entries from this index on are neither durable nor covered by open
   * batches.
   */
  void truncated(long fromIndex) {
    durableIndex = Math.min(durableIndex, fromIndex - 1);
    for (OpenBatch batch : open) {
      batch.lastIndex = Math.min(batch.lastIndex, fromIndex - 1);
    }
  }

  /** A snapshot has replaced the log, on disk and in memory. */
  void reset(long snapshotIndex) {
    durableIndex = snapshotIndex;
    for (OpenBatch batch : open) {
      batch.lastIndex = snapshotIndex;
    }
  }

  /** Every batch up to the number is on disk. Returns the messages that waited for them. */
  List<Message> confirm(long number) {
    if (number > issued) {
      throw new InvariantViolation(
          "batch %d was reported as durable, but only %d batches were handed out"
              .formatted(number, issued));
    }
    List<Message> released = List.of();
    while (!open.isEmpty() && open.getFirst().number <= number) {
      OpenBatch batch = open.removeFirst();
      durableIndex = Math.max(durableIndex, batch.lastIndex);
      durableTerm = batch.term;
      if (!batch.held.isEmpty()) {
        if (released.isEmpty()) {
          released = batch.held;
        } else {
          released.addAll(batch.held);
        }
      }
    }
    return released;
  }

  private static final class OpenBatch {
    private final long number;
    private final long term;
    private final List<Message> held;
    private long lastIndex;

    OpenBatch(long number, long lastIndex, long term, List<Message> held) {
      this.number = number;
      this.lastIndex = lastIndex;
      this.term = term;
      this.held = held;
    }
  }
}
