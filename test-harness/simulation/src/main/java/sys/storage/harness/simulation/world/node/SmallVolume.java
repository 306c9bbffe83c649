package sys.storage.harness.simulation.world.node;

import java.util.Optional;
import java.util.function.Supplier;
import sys.storage.raft.core.Event;
import sys.storage.raft.engine.member.RaftMember;

/**
 * Simulates a volume so small that the log must be compacted before every peer has received it. It
 * deliberately asks to discard more than a snapshot covers, because the core must decide what is
 * safe to discard.
 */
final class SmallVolume {

  private static final int LOG_SEGMENTS = 2;

  private final Life life;
  private final long logBytes;
  private final long lookNanos;

  SmallVolume(Life life, NodeOptions options) {
    this.life = life;
    this.logBytes = (long) LOG_SEGMENTS * options.segmentBytes();
    this.lookNanos = options.snapshotIntervalNanos();
  }

  /** Checks the size of the log periodically until the process ends. */
  void watch(Supplier<Optional<RaftMember>> member) {
    life.after(
        lookNanos,
        () -> {
          member.get().ifPresent(this::look);
          watch(member);
        });
  }

  private void look(RaftMember member) {
    if (member.load().logBytes() > logBytes) {
      member.post(new Event.LogTooLarge(member.state().appliedIndex()));
    }
  }
}
