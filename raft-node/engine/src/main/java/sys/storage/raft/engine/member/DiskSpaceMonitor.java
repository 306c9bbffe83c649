package sys.storage.raft.engine.member;

import java.io.IOException;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.Event;
import sys.storage.raft.engine.member.RetryableRefusal.Why;
import sys.storage.raft.engine.storage.NodeStorage;
import sys.storage.raft.engine.storage.VolumeUse;

/**
 * Keeps free space on the volume. When space is low, it drops older snapshots and log entries, and
 * asks for a snapshot if that would free space. It also tells {@link CapacityCheck} how much more
 * data fits. Not thread-safe.
 */
final class DiskSpaceMonitor {

  private static final Logger log = LoggerFactory.getLogger(DiskSpaceMonitor.class);

  /**
   * The volume counts as full when the space for new data falls below 1/USED_UP of its capacity,
   * and stays full until that space has grown to 1/BACK.
   */
  private static final int USED_UP = 64;

  private static final int BACK = 32;

  private final String member;
  private final NodeStorage storage;
  private final Mailbox mailbox;
  private final CapacityCheck room;
  private final TransferRetention transfers;

  /** The last entry that the core was told to drop. */
  private long givenUp;

  /** Whether the previous measurement found no space that a snapshot or compaction could free. */
  private boolean nothingToFree;

  private boolean full;
  private boolean unreadable;
  private boolean shortOfRoom;
  private double logRatio;
  private long unsavedBytes;
  private long snapshotRoomBytes;

  DiskSpaceMonitor(
      String member,
      NodeStorage storage,
      Mailbox mailbox,
      CapacityCheck room,
      TransferRetention transfers) {
    this.member = member;
    this.storage = storage;
    this.mailbox = mailbox;
    this.room = room;
    this.transfers = transfers;
  }

  /**
   * Measures the volume, and frees space if necessary.
   *
   * @param snapshotsFail whether the last snapshot could not be written
   */
  void look(boolean snapshotsFail) {
    try {
      if (shortOfRoom) {
        storage.disk().lookForRoom();
      }
      boolean limitKnown = storage.disk().hasHiddenLimit();
      boolean transferring = transfers.update();
      VolumeUse use = storage.volumeUse();
      if (transferring && use.isShort()) {
        storage.keepNewestSnapshot(); // A snapshot that nobody reads goes first.
        use = storage.volumeUse();
      }
      long surplus =
          storage.logSurplus(transferring ? use.transferLogLimitBytes() : use.logLimitBytes());
      if (surplus > 0) {
        transfers.abandonUpTo(surplus);
        mailbox.post(new Event.LogTooLarge(surplus));
      }
      boolean logShrinks = surplus > givenUp;
      givenUp = Math.max(givenUp, surplus);
      if (use.isShort() && !logShrinks) {
        // A last resort, because a peer that is receiving an older snapshot has to start over.
        transfers.abandonUpTo(storage.newestSnapshot().index());
        storage.keepNewestSnapshot();
      }
      boolean snapshotHelps = !snapshotsFail && use.unsavedBytes() > use.capacityBytes() / USED_UP;
      judge(use, logShrinks, snapshotHelps);
      limitSize(use, surplus > 0 || snapshotHelps);
      room.distrustWhen(() -> !limitKnown && storage.disk().hasHiddenLimit());
      unreadable = false;
    } catch (IOException e) {
      if (!unreadable) {
        log.warn("cannot read the free space of the volume: {}", e.toString());
      }
      unreadable = true;
    }
  }

  private void judge(VolumeUse use, boolean logShrinks, boolean snapshotHelps) {
    long capacity = use.capacityBytes();
    boolean usedUp = use.roomBytes() < capacity / (full ? BACK : USED_UP);
    boolean nowFull = usedUp && (full || !(logShrinks || snapshotHelps));
    // Only half of the remaining space is granted, because each byte is written twice: to the log,
    // and to the next snapshot.
    boolean refused =
        nowFull
            ? room.measured(CapacityCheck.Resource.VOLUME, 0, Why.FULL, () -> refusal(use))
            : room.measured(
                CapacityCheck.Resource.VOLUME,
                usedUp ? 0 : use.roomBytes() / 2,
                Why.OVERLOADED,
                () ->
                    "the volume of %s is low on space until a snapshot is written: retry later"
                        .formatted(member));
    if (nowFull != full) {
      full = nowFull;
      log.warn(
          "{}",
          full
              ? refusal(use)
              : "the volume of %s has free space again: writes are accepted".formatted(member));
    }
    // A refused write triggers a snapshot, even if there is still space for smaller writes.
    shortOfRoom = usedUp || refused;
    unsavedBytes = use.unsavedBytes();
    snapshotRoomBytes = use.snapshotRoomBytes();
    logRatio =
        usedUp && snapshotHelps
            ? Double.POSITIVE_INFINITY
            : (double) unsavedBytes / Math.max(1, use.unsavedLimitBytes());
  }

  /**
   * Tells the clients of large writes not to retry once no more space can be freed. The limit takes
   * effect at the second such measurement, because the first one still counts the older snapshots
   * that are deleted right after it.
   */
  private void limitSize(VolumeUse use, boolean freesSpace) {
    long bytes = use.roomBytes() / 2;
    room.limitSize(
        nothingToFree && !freesSpace && !full
            ? new CapacityCheck.SizeLimit(
                bytes,
                () ->
                    "the volume of %s has room only for writes of up to %s. Delete keys, or enlarge the volume"
                        .formatted(member, text(bytes)))
            : CapacityCheck.SizeLimit.NONE);
    nothingToFree = !freesSpace;
  }

  private String refusal(VolumeUse use) {
    return "the volume of %s is full: %s of %s are free, and the next snapshot may need %s. Delete keys, or enlarge the volume"
        .formatted(
            member,
            text(use.freeBytes()),
            text(use.capacityBytes()),
            text(use.nextSnapshotBytes()));
  }

  private static String text(long bytes) {
    return bytes < 10 << 20
        ? "%d KiB".formatted(bytes >> 10)
        : bytes < 10L << 30
            ? "%d MiB".formatted(bytes >> 20)
            : String.format(Locale.ROOT, "%.1f GiB", bytes / (double) (1 << 30));
  }

  /**
   * Whether writes are refused for lack of space. If so, a new snapshot is useful, because only its
   * size shows how much space deletions have freed.
   */
  boolean isShortOfRoom() {
    return shortOfRoom;
  }

  /** The unsaved log, relative to the size above which the volume needs a snapshot. */
  double logRatio() {
    return logRatio;
  }

  /** Bytes of the log that the newest snapshot does not hold. */
  long unsavedBytes() {
    return unsavedBytes;
  }

  /** See {@link VolumeUse#snapshotRoomBytes}. */
  long snapshotRoomBytes() {
    return snapshotRoomBytes;
  }
}
