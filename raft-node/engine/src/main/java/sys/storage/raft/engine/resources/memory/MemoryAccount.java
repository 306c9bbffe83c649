package sys.storage.raft.engine.resources.memory;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;

/**
 * The owner of a member's memory. The process creates one account, and every port takes its memory
 * from that account's {@linkplain Share shares}. Thread-safe.
 */
public final class MemoryAccount {

  /** How long a request waits for memory before it is refused, on every port. */
  public static final Duration PATIENCE = Duration.ofSeconds(30);

  /** A client that reads nothing of a large response for this long is cut off. */
  public static final Duration STALL_LIMIT = Duration.ofSeconds(30);

  /**
   * Replaces {@link #STALL_LIMIT} while the member {@linkplain #isShortOfFiles is short of files}.
   */
  public static final Duration STALL_LIMIT_WHEN_SHORT = Duration.ofSeconds(10);

  /**
   * Connections and streams may fill this fraction of {@link Share#CONNECTIONS}. The rest is for
   * short calls, so that clients that are connected can still read and write. A lower fraction
   * would let the short calls of one holder, which get nine tenths, crowd out all new connections.
   */
  public static final double LONG_LIVED_FILL = 0.95;

  private static final double SHORT_OF_FILES = 0.875;

  private final ProcessLimits limits;
  private final Map<Share, MemoryPool> pools = new EnumMap<>(Share.class);
  private final SpoolFiles files;

  /**
   * Creates an account.
   *
   * @param directory where temporary files are created
   * @param patience how long a request waits for memory
   */
  public MemoryAccount(ProcessLimits limits, Path directory, Duration patience) {
    this(limits, new SpoolFiles(directory, directory, limits), patience);
  }

  private MemoryAccount(ProcessLimits limits, SpoolFiles files, Duration patience) {
    this.limits = limits;
    for (Share share : Share.values()) {
      pools.put(share, new MemoryPool(share, share.bytesOf(limits), patience));
    }
    this.files = files;
  }

  /** Creates the account for the limits and the temporary directory of this JVM. */
  public static MemoryAccount ofThisProcess(Path dataDirectory) {
    Path temporary = Path.of(System.getProperty("java.io.tmpdir", "/tmp"));
    ProcessLimits limits = ProcessLimits.ofThisProcess();
    return new MemoryAccount(limits, new SpoolFiles(dataDirectory, temporary, limits), PATIENCE);
  }

  public ProcessLimits limits() {
    return limits;
  }

  public MemoryPool pool(Share share) {
    return Objects.requireNonNull(pools.get(share));
  }

  /** Creates an empty reservation in a share. */
  public Reservation newReservation(Share share) {
    return pool(share).newReservation();
  }

  /** Creates an empty reservation in {@link Share#CONNECTIONS}, which the holders share fairly. */
  public Reservation newReservation(Holder holder) {
    return pool(Share.CONNECTIONS).newReservation(holder);
  }

  /** Creates an empty spool. */
  public Spool newSpool() {
    return new Spool(this, files);
  }

  /**
   * Puts bytes under this account's control without waiting. The caller must not change the array
   * afterwards.
   *
   * @param from the position of the first byte; the payload extends to the end of the array
   * @throws MemoryExhaustedException if neither memory nor a temporary file has room
   */
  public Payload hold(byte[] bytes, int from) {
    return hold(bytes, from, bytes.length);
  }

  /** Holds a section of an array. */
  public Payload hold(byte[] bytes, int from, int to) {
    if (to - from <= Payload.TINY_BYTES) {
      return Payload.ofTiny(
          to - from == bytes.length ? bytes : Arrays.copyOfRange(bytes, from, to));
    }
    try (Spool spool = newSpool()) {
      spool.adopt(bytes);
      try (Payload whole = spool.toPayload()) {
        return whole.part(from, to);
      }
    } catch (IOException e) {
      throw refusal(e);
    }
  }

  /** Returns the error for a client whose data did not fit in a {@link Spool}. */
  public MemoryExhaustedException refusal(IOException noRoom) {
    return new MemoryExhaustedException(String.valueOf(noRoom.getMessage()));
  }

  /** Returns whether slow clients occupy temporary files that other requests need. */
  public boolean isShortOfFiles() {
    MemoryPool.Usage usage = pool(Share.FILES).usage();
    return usage.waiting() > 0 || usage.usedBytes() > limits.spoolBytes() * SHORT_OF_FILES;
  }
}
