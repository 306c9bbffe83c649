package sys.storage.raft.engine.member;

import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.state.OutdatedCaptureException;
import sys.storage.raft.engine.state.StateMachine;
import sys.storage.raft.engine.storage.NodeStorage;
import sys.storage.raft.engine.storage.snapshot.SnapshotBodyWriter;
import sys.storage.raft.engine.storage.snapshot.ThrottledOutput;
import sys.storage.raft.engine.storage.snapshot.TransferThrottle;

/**
 * Saves snapshots on request, or when the {@link SnapshotPolicy} requires one, the volume is low on
 * space, or the newest snapshot is damaged. Between snapshots, it monitors the free space.
 */
final class SnapshotScheduler implements Work {

  private static final Logger log = LoggerFactory.getLogger(SnapshotScheduler.class);

  /** The time between checks under write load, on low space, or after a failed snapshot. */
  private static final long LOOK_INTERVAL_NANOS = 100_000_000;

  /**
   * The time between checks when idle. Checks continue because other programs may fill the volume.
   */
  private static final long IDLE_INTERVAL_NANOS = 1_000_000_000;

  /** The member counts as idle if it writes less than this between two checks. */
  private static final long LITTLE_BYTES = 64 << 10;

  private static final long SHORTEST_REST_NANOS = 1_000_000_000;

  /**
   * A snapshot's rate limit is lifted after this time, or once the log has grown by {@link
   * #MOST_PACED_LOG_BYTES}. A snapshot must not take too long, because neither the log nor the
   * history of keys is compacted while it is written, and free space is not measured.
   */
  private static final long LONGEST_PACED_NANOS = 60_000_000_000L;

  private static final long MOST_PACED_LOG_BYTES = 32 << 20;

  private record Order(CompletableFuture<SnapshotMetadata> result, int mebibytesPerSecond) {}

  /** A snapshot that has been started, and the measurement that preceded it. */
  private record Started(StateMachine.Capture capture, SnapshotPolicy.Sample sample) {}

  private final Lane lane;
  private final Lanes clock;
  private final NodeStorage storage;
  private final StateMachine state;
  private final DiskSpaceMonitor volume;
  private final MemoryMonitor memory;
  private final Mailbox mailbox;
  private final StateHashes hashes;
  private final CapacityCheck capacity;
  private final ReplayClock replay;
  private final SnapshotPolicy policy;
  private final MemberOptions options;

  /** Requests for a snapshot that has not been started yet. */
  private List<Order> orders = new ArrayList<>();

  private boolean stopped;

  private List<Order> served = List.of();
  private volatile Optional<Started> started = Optional.empty();
  private volatile double dueRatio;
  private long lookedNanos;
  private long lookedBytes;
  private long intervalNanos = LOOK_INTERVAL_NANOS;
  private long begunNanos;
  private long endedNanos;
  private boolean failed;

  SnapshotScheduler(
      Lane lane,
      Lanes clock,
      NodeStorage storage,
      StateMachine state,
      DiskSpaceMonitor volume,
      MemoryMonitor memory,
      Mailbox mailbox,
      StateHashes hashes,
      CapacityCheck capacity,
      ReplayClock replay,
      SnapshotPolicy policy,
      MemberOptions options) {
    this.lane = lane;
    this.clock = clock;
    this.storage = storage;
    this.state = state;
    this.volume = volume;
    this.memory = memory;
    this.mailbox = mailbox;
    this.hashes = hashes;
    this.capacity = capacity;
    this.replay = replay;
    this.policy = policy;
    this.options = options;
    this.lookedNanos = clock.nanos();
    this.begunNanos = lookedNanos;
    this.endedNanos = lookedNanos;
  }

  /**
   * Requests a snapshot of the applied state. None is written if the newest one is up to date and
   * intact.
   *
   * @param mebibytesPerSecond the limit on the write rate, or {@link TransferThrottle#UNLIMITED};
   *     lifted once the snapshot {@linkplain #isUrgent is urgent}
   * @return the newest snapshot afterwards; fails with an {@link IOException} when it could not be
   *     written
   */
  CompletableFuture<SnapshotMetadata> order(int mebibytesPerSecond) {
    var order = new Order(new CompletableFuture<>(), mebibytesPerSecond);
    synchronized (this) {
      if (stopped) {
        return CompletableFuture.failedFuture(goingDown());
      }
      orders.add(order);
    }
    lane.wake();
    return order.result;
  }

  /** See {@link LocalOperations#repairSnapshot}. */
  CompletableFuture<SnapshotMetadata> repair() throws IOException {
    Optional<String> known = storage.snapshotDamage();
    storage.verifyNewestSnapshot();
    Optional<String> found = storage.snapshotDamage();
    if (found.isEmpty()) {
      return CompletableFuture.completedFuture(storage.newestSnapshot());
    }
    if (!found.equals(known)) {
      log.warn(
          "{}. The member writes a new snapshot from its memory, and cannot restart until that snapshot is saved. Check the disk",
          found.get());
    }
    return order(TransferThrottle.UNLIMITED);
  }

  /** Any thread may call this. */
  SnapshotStatus status() {
    return new SnapshotStatus(
        dueRatio, started.isPresent(), storage.logBytesAfter(storage.newestSnapshot().index()));
  }

  /** Stops starting new snapshots, and fails the requests that are still queued. */
  synchronized void stop() {
    stopped = true;
    orders.forEach(order -> order.result.completeExceptionally(goingDown()));
    orders.clear();
  }

  private static IOException goingDown() {
    return new IOException("the member is shutting down");
  }

  @Override
  public synchronized long restNanos() {
    if (stopped) {
      return UNTIL_WOKEN;
    }
    return orders.isEmpty() ? lookedNanos + intervalNanos - clock.nanos() : 0;
  }

  @Override
  public boolean take() {
    synchronized (this) {
      served = orders;
      orders = new ArrayList<>();
    }
    lookedNanos = clock.nanos();
    memory.look();
    volume.look(failed);
    long written = Math.abs(volume.unsavedBytes() - lookedBytes);
    boolean quiet = written < LITTLE_BYTES && !failed && !volume.isShortOfRoom();
    intervalNanos = quiet ? IDLE_INTERVAL_NANOS : LOOK_INTERVAL_NANOS;
    lookedBytes = volume.unsavedBytes();
    SnapshotPolicy.Sample sample = sample();
    double intervals = (double) (lookedNanos - begunNanos) / options.snapshotInterval().toNanos();
    double ratio = policy.dueRatio(sample, intervals);
    boolean improves = improvesOnNewest();
    dueRatio = improves ? Math.min(1, ratio) : 0;
    if (improves && (isDue(ratio > 1, intervals > 1) || !served.isEmpty())) {
      begunNanos = lookedNanos;
      started = Optional.of(new Started(state.capture(volume.snapshotRoomBytes()), sample));
    }
    return started.isPresent() || !served.isEmpty();
  }

  private SnapshotPolicy.Sample sample() {
    SnapshotMetadata newest = storage.newestSnapshot();
    long applied = state.appliedIndex();
    // During a replay, a snapshot would cover only the applied part of the log.
    long logBytes =
        Math.max(0, storage.logBytesAfter(newest.index()) - storage.logBytesAfter(applied));
    return new SnapshotPolicy.Sample(
        newest.index(),
        newest.sizeBytes(),
        applied,
        state.memoryBytesWithRetained(),
        state.memoryBytes(),
        logBytes,
        replay.nanos(),
        volume.logRatio());
  }

  private boolean improvesOnNewest() {
    long ahead = state.appliedIndex() - storage.newestSnapshot().index();
    return ahead > 0 || (ahead == 0 && storage.snapshotDamage().isPresent());
  }

  /**
   * Whether to take a snapshot now. On a full volume, snapshots are retried repeatedly, because
   * only a snapshot shows how much space deletions have freed.
   */
  private boolean isDue(boolean worthwhile, boolean intervalPassed) {
    boolean rested =
        lookedNanos - endedNanos > Math.max(SHORTEST_REST_NANOS, endedNanos - begunNanos);
    boolean needed = worthwhile || volume.isShortOfRoom() || storage.snapshotDamage().isPresent();
    return (worthwhile && !failed) || (needed && (rested || intervalPassed));
  }

  @Override
  public void carryOut() {
    try {
      if (started.isPresent()) {
        save(started.get().capture, started.get().sample);
      }
      SnapshotMetadata newest = storage.newestSnapshot();
      served.forEach(order -> order.result.complete(newest));
    } catch (OutdatedCaptureException e) {
      log.info("a snapshot is abandoned, and a later one will replace it: {}", e.getMessage());
      served.forEach(order -> order.result.completeExceptionally(e));
    } catch (IOException e) {
      // Not fatal, because the log still has every entry. A later attempt may find enough space.
      if (!failed) {
        log.error("cannot write a snapshot, will retry: {}", e.toString());
      }
      failed = true;
      served.forEach(order -> order.result.completeExceptionally(e));
    }
    served = List.of();
  }

  private void save(StateMachine.Capture captured, SnapshotPolicy.Sample sample)
      throws IOException {
    try (captured) {
      captured.hash().ifPresent(hashes::keepOfSnapshot);
      SnapshotMetadata saved = storage.save(captured.metadata(), paced(captured, sample));
      failed = false;
      policy.beginCycle(saved.index(), sample);
      dueRatio = 0;
      mailbox.post(new Event.SnapshotSaved(saved));
      log.info(
          "snapshot at index {} saved: {} bytes in {} ms",
          saved.index(),
          saved.sizeBytes(),
          (clock.nanos() - begunNanos) / 1_000_000);
    } finally {
      endedNanos = clock.nanos();
      started = Optional.empty();
    }
  }

  /** Limits the rate, unless several requests wait, or the member needs the snapshot. */
  private SnapshotBodyWriter paced(StateMachine.Capture content, SnapshotPolicy.Sample sample) {
    int rate =
        switch (served.size()) {
          case 0 -> sample.mebibytesPerSecond();
          case 1 -> served.getFirst().mebibytesPerSecond;
          default -> TransferThrottle.UNLIMITED;
        };
    if (rate == TransferThrottle.UNLIMITED
        || volume.isShortOfRoom()
        || storage.snapshotDamage().isPresent()) {
      return content;
    }
    // The room is measured again only after the snapshot, so writes must not use it up meanwhile.
    double room =
        Math.min(
            capacity.left(CapacityCheck.Resource.MEMORY),
            capacity.left(CapacityCheck.Resource.VOLUME));
    long logLimit = Math.min(MOST_PACED_LOG_BYTES, (long) room / 4);
    long index = content.metadata().index();
    return body ->
        content.writeTo(
            new DataOutputStream(
                new ThrottledOutput(
                    body, new TransferThrottle(rate), () -> isUrgent(index, logLimit))));
  }

  private boolean isUrgent(long index, long logLimit) {
    return isAwaited()
        || clock.nanos() - begunNanos > LONGEST_PACED_NANOS
        || storage.logBytesAfter(index) > logLimit;
  }

  /** Whether a shutdown or another request waits for the current snapshot to end. */
  private synchronized boolean isAwaited() {
    return stopped || !orders.isEmpty();
  }
}
