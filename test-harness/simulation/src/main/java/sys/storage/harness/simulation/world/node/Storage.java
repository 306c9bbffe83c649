package sys.storage.harness.simulation.world.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import sys.storage.harness.disk.MemoryDisk;
import sys.storage.harness.simulation.world.choice.Draws;

/**
 * The volume of a machine: its speed, its failures, and what survives a crash.
 *
 * <p>Disk calls take no simulated time. The caller lets the time pass before it makes the call.
 */
public final class Storage {

  static final Path ROOT = Path.of("/data");
  private static final Path LOG = ROOT.resolve("log");

  private static final List<String> WRITING = List.of("create", "write", "rename");
  private static final long FASTEST_SYNC_NANOS = 50_000;

  private final Draws draws;
  private MemoryDisk disk = new MemoryDisk();
  private long slowestSyncNanos = 400_000;
  private boolean failing;
  private boolean full;
  private boolean damaged;
  private boolean held;
  private List<Runnable> waiting = new ArrayList<>();
  private Survival survival = Survival.SOME;

  Storage(Draws draws) {
    this.draws = draws;
    arm();
  }

  MemoryDisk disk() {
    return disk;
  }

  /** A volume with the same files, as an atomic snapshot makes it. */
  Storage copy(Draws ofCopy) {
    var copy = new Storage(ofCopy);
    copy.disk = disk.fork();
    return copy;
  }

  /** How long the next write and fsync takes. */
  long syncNanos() {
    return draws.delay(FASTEST_SYNC_NANOS, slowestSyncNanos);
  }

  /** Runs the action once a write that begins now and its fsync have finished. */
  void whenSynced(Life life, Runnable synced) {
    life.after(
        syncNanos(),
        () -> {
          if (held) {
            waiting.add(() -> life.now(synced));
          } else {
            synced.run();
          }
        });
  }

  /** Makes every fsync hang from now on. */
  public void hold() {
    held = true;
  }

  /** Completes the oldest hanging fsync, if there is one. */
  public void releaseOne() {
    if (!waiting.isEmpty()) {
      waiting.removeFirst().run();
    }
  }

  /** Completes all hanging fsyncs at once, and lets later ones complete normally. */
  public void release() {
    held = false;
    List<Runnable> late = waiting;
    waiting = new ArrayList<>();
    late.forEach(Runnable::run);
  }

  /** The number of hanging fsyncs. */
  public int waiting() {
    return waiting.size();
  }

  public void slow(long slowestNanos) {
    slowestSyncNanos = Math.max(FASTEST_SYNC_NANOS, slowestNanos);
  }

  /** Sets whether every fsync fails. */
  public void fail(boolean fails) {
    failing = fails;
  }

  /** Sets whether the volume is full, so that every write fails. */
  public void fill(boolean isFull) {
    full = isFull;
  }

  /** Silently flips a few bits in one file. */
  public void damage() {
    List<Path> files = disk.files(path -> true);
    if (files.isEmpty()) {
      return;
    }
    Path file = draws.pick(files);
    try {
      long bits = Byte.SIZE * (long) disk.content(file).length;
      for (int flips = (int) draws.between(1, 3); flips > 0 && bits > 0; flips--) {
        disk.flip(file, draws.between(0, bits - 1));
        damaged = true;
      }
    } catch (IOException gone) {
      throw new IllegalStateException("files do not vanish", gone);
    }
  }

  /** Whether bits have flipped since the last start that found nothing wrong. */
  public boolean isDamaged() {
    return damaged;
  }

  /** Records that a starting process has read all the data it needs and found no damage. */
  public void foundSound() {
    damaged = false;
  }

  /** Whether a write or an fsync would fail now. */
  public boolean refusesWrites() {
    return failing || full;
  }

  /**
   * Whether the log ended in a write torn by a crash when it was last opened. The log then
   * continues in a new segment.
   */
  public boolean endedTorn() {
    return disk.calls().stream()
        .anyMatch(call -> call.name().equals("rename") && LOG.equals(call.path().getParent()));
  }

  /** Erases the volume. */
  void wipe() {
    disk = new MemoryDisk();
    damaged = false;
    arm();
  }

  private void arm() {
    disk.setFault(call -> {
      if (failing && call.name().equals("sync")) {
        throw new IOException("fsync of %s failed".formatted(call.path()));
      }
      if (full && WRITING.contains(call.name())) {
        throw new IOException("no space left on device for %s".formatted(call.path()));
      }
    });
    disk.forgetCalls();
  }

  /** Runs the work until a simulated crash stops it at one of its disk calls. */
  void interrupt(Interrupted work) {
    int drawn = draws.below(6);
    int[] callsLeft = {
      switch (survival) {
        case SOME -> drawn;
        case NOTHING -> 0;
        case EVERYTHING -> Integer.MAX_VALUE;
      }
    };
    disk.setFault(_ -> {
      if (callsLeft[0]-- <= 0) {
        throw new MemoryDisk.Crash();
      }
    });
    try {
      work.run();
    } catch (IOException | RuntimeException stopped) {
      // The process has crashed, so there is no caller to report the failure to.
    }
    arm();
  }

  /** Work that a crash cuts off. */
  @FunctionalInterface
  interface Interrupted {
    void run() throws IOException;
  }

  /** Sets which unsynced data will survive the next power loss. */
  void foresee(Survival survives) {
    survival = survives;
  }

  /** Simulates a power loss, which may discard some or all of the data that was not fsynced. */
  void losePower() {
    double share = draws.fraction(0, 1);
    boolean keepsNames = draws.chance(0.5);
    disk =
        switch (survival) {
          case SOME ->
              keepsNames
                  ? disk.crashKeepingNames((_, _) -> draws.chance(share))
                  : disk.crash((_, _) -> draws.chance(share));
          case NOTHING -> disk.crash((_, _) -> false);
          case EVERYTHING -> disk.crashKeepingNames((_, _) -> true);
        };
    survival = Survival.SOME;
    loseProcess();
  }

  /**
   * Simulates a kill of the process without a power loss. The next process sees all written data.
   * Data that was not fsynced can still be lost in a later power loss.
   */
  void loseProcess() {
    waiting.clear();
    arm();
  }
}
