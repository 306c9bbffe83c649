package sys.storage.raft.engine.state.keyspace.history;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The readers that still need changes which the history would otherwise discard. The history keeps
 * those changes as a surplus. The surplus exists only on this member and no command can see it, so
 * pins do not affect the replicated state. Thread-safe.
 */
public final class HistoryPins {

  private static final long RELEASED = Long.MAX_VALUE;

  private final Limits limits;
  private final Set<Pin> pins = new HashSet<>();

  /** No pin is below this revision. Pins only advance, so the bound rarely needs an update. */
  private long bound = RELEASED;

  /** The pin that was at {@link #bound} when the bound was set. */
  private Optional<Pin> lowest = Optional.empty();

  /**
   * The limits at which pins are released against their readers' will.
   *
   * @param surplusBytes the most history that is kept only for pins
   * @param stateBytes the size of the whole state at which the surplus is discarded
   */
  public record Limits(long surplusBytes, long stateBytes) {

    /** Holds the deletion of half a million small keys. */
    private static final long MIN_SURPLUS_BYTES = 64 << 20;

    /** Room for the largest single change and for the granularity of allocation. */
    private static final long LAST_RESERVE_BYTES = 6 << 20;

    /** The limits for a state that may grow without bound. */
    public static final Limits DEFAULTS = new Limits(MIN_SURPLUS_BYTES, Long.MAX_VALUE);

    /** Returns the limits for a state that may use this much memory. */
    public static Limits of(long memoryBytes) {
      return new Limits(
          Math.max(MIN_SURPLUS_BYTES, memoryBytes / 4), memoryBytes - LAST_RESERVE_BYTES);
    }

    /** Returns the limits for a replayed state, whose reader may have all free memory. */
    public static Limits ofOneReader(long memoryBytes) {
      return new Limits(memoryBytes, memoryBytes - LAST_RESERVE_BYTES);
    }
  }

  public HistoryPins(Limits limits) {
    this.limits = limits;
  }

  public Limits limits() {
    return limits;
  }

  /** Keeps the changes from a revision on. The history must still have them. */
  public synchronized Pin add(long revision) {
    var pin = new Pin(revision);
    pins.add(pin);
    consider(pin);
    return pin;
  }

  /** Returns a pin that keeps nothing. */
  public Pin released() {
    return new Pin(RELEASED);
  }

  private void consider(Pin pin) {
    if (pin.revision < bound) {
      bound = pin.revision;
      lowest = Optional.of(pin);
    }
  }

  /** Returns whether a reader needs the changes of a revision. */
  public synchronized boolean need(long revision) {
    if (revision >= bound && lowest.orElseThrow().revision != bound) {
      bound = RELEASED;
      pins.forEach(this::consider);
    }
    return revision >= bound;
  }

  /** Releases all pins that keep a revision below the given one. */
  public synchronized void releaseBefore(long revision) {
    pins.stream().filter(pin -> pin.revision < revision).toList().forEach(Pin::close);
  }

  /** One reader's claim on the changes from a revision on. */
  public final class Pin implements AutoCloseable {

    private volatile long revision;

    private Pin(long revision) {
      this.revision = revision;
    }

    /** Returns the first revision that is kept; {@link Long#MAX_VALUE} after the release. */
    public long revision() {
      return revision;
    }

    public boolean isReleased() {
      return revision == RELEASED;
    }

    /** Gives up the changes before a revision. */
    public void advanceTo(long later) {
      synchronized (HistoryPins.this) {
        revision = Math.max(revision, later);
      }
    }

    @Override
    public void close() {
      synchronized (HistoryPins.this) {
        revision = RELEASED;
        pins.remove(this);
      }
    }
  }
}
