package sys.storage.raftcluster.operator.process.turns;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a few passes work at a time. Each pass has a virtual thread, and waits here for its turn.
 *
 * <p>A pass gives its turn back while it waits for a member, so silent members hold up no other
 * cluster. It keeps the turn while it waits for the API server, which bounds the load there. A
 * webhook can make those calls hang in one namespace, so a namespace gets only half of the turns.
 * Thread-safe.
 */
public final class Turns {

  /** The turns for urgent work. The other lanes share as many. */
  static final int POOL = 8;

  static final int PER_NAMESPACE = POOL / 2;

  /** Counts the passes that wait for a member too, or a slow one would get thousands of calls. */
  static final int PER_CLUSTER = 4;

  /** Inherited, because a pass calls its members from threads that it starts. */
  private static final ThreadLocal<@Nullable Turn> CURRENT = new InheritableThreadLocal<>();

  private final LongSupplier nanos;
  private final Map<Lane, Waiting> lanes = new EnumMap<>(Lane.class);
  private final Map<Owner, Integer> begun = new HashMap<>();
  private final Pool urgent = new Pool();
  private final Pool routine = new Pool();
  private State state = State.NEW;
  private long lastProgress;

  private enum State {
    NEW,
    OPEN,
    CLOSED
  }

  private record Owner(Lane lane, String namespace, String cluster) {}

  private static final class Waiting {
    final FairQueue<Turn> queue = new FairQueue<>();

    /** How long the lane has held turns. The lane with the least is served first. */
    long usedNanos;
  }

  private static final class Pool {
    final List<Waiting> lanes = new ArrayList<>();
    final Map<String, Integer> workingIn = new HashMap<>();
    int working;

    /** The use of the lane that was served last. A lane that was idle has saved up no more. */
    long leastUsedNanos;
  }

  /** Creates turns that no pass gets until they are {@linkplain #open opened}. */
  public Turns(LongSupplier nanos) {
    this.nanos = nanos;
    for (Lane lane : Lane.values()) {
      var waiting = new Waiting();
      lanes.put(lane, waiting);
      poolOf(lane).lanes.add(waiting);
    }
  }

  /**
   * Lets the passes begin. Call it once all caches are filled, because passes read each other's.
   */
  public synchronized Turns open() {
    state = State.OPEN;
    lastProgress = nanos.getAsLong();
    handOut();
    return this;
  }

  /** Ends all waits for a turn, so that the operator can stop at once. */
  public synchronized void close() {
    state = State.CLOSED;
    for (Waiting lane : lanes.values()) {
      while (lane.queue.size() > 0) {
        lane.queue.poll(_ -> true, _ -> true).orElseThrow().signal.release();
      }
    }
  }

  /** The work of one pass. */
  @FunctionalInterface
  public interface Work<T, E extends Exception> {
    T run() throws E, InterruptedException;
  }

  /**
   * Waits for a turn, and does the work.
   *
   * @return empty if the operator stops before it is this pass's turn
   */
  public <T, E extends Exception> Optional<T> take(
      Lane lane, String namespace, String cluster, Work<T, E> work) throws E, InterruptedException {
    Turn turn = await(lane, namespace, cluster);
    if (!turn.granted) {
      return Optional.empty();
    }
    CURRENT.set(turn);
    try {
      return Optional.of(work.run());
    } finally {
      CURRENT.remove();
      turn.end();
    }
  }

  /** Waits for a turn for work that cannot be passed to {@link #take}, and returns what ends it. */
  Runnable hold(Lane lane, String namespace, String cluster) {
    Turn turn = await(lane, namespace, cluster);
    return turn.granted ? turn::end : () -> {};
  }

  private Turn await(Lane lane, String namespace, String cluster) {
    var turn = new Turn(new Owner(lane, namespace, cluster));
    enqueue(turn);
    turn.signal.acquireUninterruptibly();
    return turn;
  }

  /** Makes a call to a member, and meanwhile lets another pass have the caller's turn, if any. */
  public static <T, E extends Exception> T whileWaiting(Work<T, E> call)
      throws E, InterruptedException {
    Optional<Turn> turn = Optional.ofNullable(CURRENT.get());
    turn.ifPresent(it -> it.countCalls(1));
    try {
      return call.run();
    } finally {
      turn.ifPresent(it -> it.countCalls(-1));
    }
  }

  /** Returns how many passes wait for a turn. */
  public synchronized int waiting(Lane lane) {
    return of(lane).queue.size();
  }

  /** Returns how long the oldest pass has waited for its turn. */
  public synchronized Duration longestWait(Lane lane) {
    long now = nanos.getAsLong();
    return Duration.ofNanos(
        of(lane).queue.heads().mapToLong(it -> now - it.askedAt).max().orElse(0));
  }

  /** Returns how long passes have waited while none has begun. */
  public synchronized Duration standstill() {
    boolean waits = lanes.values().stream().anyMatch(it -> it.queue.size() > 0);
    return Duration.ofNanos(waits && state == State.OPEN ? nanos.getAsLong() - lastProgress : 0);
  }

  private synchronized void enqueue(Turn turn) {
    if (state == State.CLOSED) {
      turn.signal.release();
      return;
    }
    Waiting lane = of(turn.owner.lane);
    if (lane.queue.size() == 0) {
      lane.usedNanos = Math.max(lane.usedNanos, poolOf(turn.owner.lane).leastUsedNanos);
    }
    lane.queue.add(turn.owner.namespace, turn.owner.cluster, turn);
    handOut();
  }

  private void handOut() {
    for (Pool pool : List.of(urgent, routine)) {
      boolean served = state == State.OPEN;
      while (served && pool.working < POOL) {
        served = serveNext(pool);
      }
    }
  }

  private boolean serveNext(Pool pool) {
    pool.lanes.sort(Comparator.comparingLong(it -> it.usedNanos));
    for (Waiting lane : pool.lanes) {
      Optional<Turn> next =
          lane.queue.poll(
              namespace -> pool.workingIn.getOrDefault(namespace, 0) < PER_NAMESPACE,
              turn -> begun.getOrDefault(turn.owner, 0) < PER_CLUSTER);
      if (next.isPresent()) {
        pool.leastUsedNanos = lane.usedNanos;
        next.get().begin();
        return true;
      }
    }
    return false;
  }

  private Waiting of(Lane lane) {
    return Objects.requireNonNull(lanes.get(lane));
  }

  private Pool poolOf(Lane lane) {
    return lane == Lane.URGENT ? urgent : routine;
  }

  private static <K> void add(Map<K, Integer> counts, K key, int change) {
    counts.merge(key, change, (one, other) -> one + other == 0 ? null : one + other);
  }

  private final class Turn {
    final Owner owner;
    final long askedAt = nanos.getAsLong();
    final Semaphore signal = new Semaphore(0);
    boolean granted;
    private boolean ended;
    private int calls;
    private boolean working;
    private long workingSince;

    Turn(Owner owner) {
      this.owner = owner;
    }

    void begin() {
      granted = true;
      lastProgress = nanos.getAsLong();
      add(begun, owner, 1);
      account();
      signal.release();
    }

    /** A pass that has its answers goes on without queueing, because what it has read is ageing. */
    void countCalls(int change) {
      synchronized (Turns.this) {
        calls += change;
        account();
        handOut();
      }
    }

    void end() {
      synchronized (Turns.this) {
        ended = true;
        add(begun, owner, -1);
        account();
        handOut();
      }
    }

    private void account() {
      if (working == (!ended && calls == 0)) {
        return;
      }
      working = !working;
      Pool pool = poolOf(owner.lane);
      pool.working += working ? 1 : -1;
      add(pool.workingIn, owner.namespace, working ? 1 : -1);
      long now = nanos.getAsLong();
      if (working) {
        workingSince = now;
      } else {
        of(owner.lane).usedNanos += now - workingSince;
      }
    }
  }
}
