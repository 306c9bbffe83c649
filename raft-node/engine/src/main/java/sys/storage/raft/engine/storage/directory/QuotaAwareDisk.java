package sys.storage.raft.engine.storage.directory;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.disk.Disk;
import sys.storage.raft.disk.DiskFile;
import sys.storage.raft.disk.DiskTrouble;
import sys.storage.raft.disk.ForwardingDisk;
import sys.storage.raft.disk.ForwardingFile;

/**
 * Learns of the limits that a file system leaves out of its free space, such as a quota or a lack
 * of inodes. What the log and the snapshots took when the volume last refused a write counts as its
 * size, until a trial shows that more fits. The first refusal usually meets a snapshot or a spare
 * segment, so the member learns the limit while its log still has room. Thread-safe.
 */
public final class QuotaAwareDisk extends ForwardingDisk {
  private static final Logger log = LoggerFactory.getLogger(QuotaAwareDisk.class);

  private static final String TRIAL = "room.tmp";
  private static final long UNKNOWN = Long.MAX_VALUE;
  private static final int STEP_BYTES = 1 << 20;

  /** A trial that gets this far beyond the limit shows that the limit has been raised. */
  private static final long BEYOND_BYTES = 16 << 20;

  private static final long SHORTEST_PAUSE_NANOS = 2_000_000_000L;

  /** Trials take at most this part of the time, because they also deny the room to the log. */
  private static final int TRIAL_PART = 20;

  private interface Write {
    void run() throws IOException;
  }

  private final Path root;
  private volatile long limitBytes = UNKNOWN;
  private long trialBytes;
  private long nextTrialNanos = System.nanoTime();

  /**
   * @param root the data directory
   */
  public QuotaAwareDisk(Disk disk, Path root) {
    super(disk);
    this.root = root;
  }

  @Override
  public long usableBytes(Path directory) throws IOException {
    long shown = super.usableBytes(directory);
    long limit = limitBytes;
    return limit == UNKNOWN ? shown : Math.min(shown, Math.max(0, limit - usedBytes()));
  }

  @Override
  public boolean hasHiddenLimit() {
    return limitBytes != UNKNOWN;
  }

  @Override
  public synchronized void lookForRoom() throws IOException {
    long began = System.nanoTime();
    if (limitBytes == UNKNOWN || began - nextTrialNanos < 0) {
      return;
    }
    long known = usableBytes(root);
    if (known >= super.usableBytes(root)) {
      return; // The free space is the lower limit.
    }
    try (DiskFile file = create(root.resolve(TRIAL))) {
      for (long size = STEP_BYTES; size <= known + BEYOND_BYTES; size += STEP_BYTES) {
        file.zeroFill(trialBytes, STEP_BYTES);
        trialBytes = size;
      }
      // A file server may refuse only at the fsync, which then says nothing about the size.
      trialBytes = known + STEP_BYTES;
      file.sync();
      limitBytes = UNKNOWN;
    } catch (IOException failure) {
      if (!DiskTrouble.isNoSpace(failure)) {
        throw failure;
      }
    } finally {
      trialBytes = 0;
      nextTrialNanos =
          began + Math.max(SHORTEST_PAUSE_NANOS, (System.nanoTime() - began) * TRIAL_PART);
      delete(root.resolve(TRIAL));
    }
  }

  /** The owner of the lock removes the trial of a process that was killed. */
  @Override
  public Closeable lock(Path file) throws IOException {
    Closeable lock = super.lock(file);
    try {
      delete(root.resolve(TRIAL));
    } catch (IOException failure) {
      lock.close();
      throw failure;
    }
    return lock;
  }

  @Override
  public DiskFile create(Path file) throws IOException {
    try {
      return super.create(file);
    } catch (IOException failure) {
      throw learnFrom(failure);
    }
  }

  @Override
  protected DiskFile wrap(DiskFile file) {
    return new ForwardingFile(file) {
      @Override
      public void write(ByteBuffer source, long position) throws IOException {
        watch(() -> file.write(source, position));
      }

      @Override
      public void zeroFill(long position, int bytes) throws IOException {
        watch(() -> file.zeroFill(position, bytes));
      }

      @Override
      public void sync() throws IOException {
        watch(file::sync);
      }
    };
  }

  private void watch(Write write) throws IOException {
    try {
      write.run();
    } catch (IOException failure) {
      throw learnFrom(failure);
    }
  }

  /**
   * Waits for the end of a trial, so that the caller can retry with the room that the trial took.
   */
  private synchronized IOException learnFrom(IOException failure) {
    try {
      if (DiskTrouble.isNoSpace(failure) && super.usableBytes(root) > STEP_BYTES) {
        if (limitBytes == UNKNOWN) {
          log.warn(
              "the volume of {} shows free space, but refuses data ({}): check its quotas and inodes",
              root,
              DiskTrouble.of(failure));
        }
        // After a refused fsync, the files are larger than what fits.
        limitBytes = Math.max(0, usedBytes() + trialBytes - STEP_BYTES);
      }
    } catch (IOException unmeasured) {
      failure.addSuppressed(unmeasured);
    }
    return failure;
  }

  private long usedBytes() throws IOException {
    return DataDirectory.usedBytes(this, root);
  }
}
