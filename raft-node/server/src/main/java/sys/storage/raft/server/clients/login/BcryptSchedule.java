package sys.storage.raft.server.clients.login;

import com.google.common.cache.CacheBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/**
 * Decides which waiting task may run bcrypt next. Addresses take turns. The accounts of one address
 * take turns as well, and so do its connections.
 *
 * <p>An address that keeps failing for an account is throttled for that account. Throttled tasks
 * come last, and together run only once per {@link #PAUSE}. Not thread-safe.
 *
 * <p>All unknown users count as one account. A new client cannot be told from a guesser that has
 * the same address and account and opens a connection for each guess, so it is throttled too.
 */
final class BcryptSchedule<T> {

  static final int CAPACITY = 1_024;
  static final int FREE_FAILURES = 5;
  static final Duration PAUSE = Duration.ofMillis(500);
  static final Duration MAX_WAIT = Duration.ofSeconds(30);
  static final Duration MAX_THROTTLED_WAIT = Duration.ofSeconds(3);
  static final Duration FORGIVEN_AFTER = Duration.ofMinutes(1);

  /** A task's place in the schedule. */
  record Ticket<T>(T task, Usage address, Usage account, Usage connection, long addedNanos) {}

  /** What an address, an account at an address, or a connection has done recently. */
  private static final class Usage {
    private long lastTurn;
    private int failures;
    private long lastFailureNanos;

    private int failuresAt(long now) {
      return now - lastFailureNanos < FORGIVEN_AFTER.toNanos() ? failures : 0;
    }
  }

  /**
   * @param newConnection first logins are counted apart. A client that fails on its open
   *     connections then cannot throttle another client that connects from the same address
   */
  private record AccountAt(InetAddress address, String account, boolean newConnection) {}

  private final LongSupplier nanoClock;
  private final Map<InetAddress, Usage> addresses = recent();
  private final Map<AccountAt, Usage> accounts = recent();
  private final Map<InetSocketAddress, Usage> connections = recent();
  private final SequencedMap<T, Ticket<T>> waiting = new LinkedHashMap<>();
  private long turns;
  private long pauseEndNanos;

  BcryptSchedule(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.pauseEndNanos = nanoClock.getAsLong();
  }

  private static <K> Map<K, Usage> recent() {
    return CacheBuilder.newBuilder().maximumSize(2 * CAPACITY).<K, Usage>build().asMap();
  }

  /** Adds a task. If the schedule is full, removes and returns the task that would run last. */
  Optional<T> add(InetSocketAddress client, String account, T task) {
    long now = nanoClock.getAsLong();
    var accountAt = new AccountAt(client.getAddress(), account, !connections.containsKey(client));
    waiting.put(
        task,
        new Ticket<>(
            task,
            addresses.computeIfAbsent(client.getAddress(), _ -> new Usage()),
            accounts.computeIfAbsent(accountAt, _ -> new Usage()),
            connections.computeIfAbsent(client, _ -> new Usage()),
            now));
    if (waiting.size() <= CAPACITY) {
      return Optional.empty();
    }
    T last = Collections.max(waiting.reversed().values(), order(now)).task();
    remove(last);
    return Optional.of(last);
  }

  void remove(T task) {
    waiting.remove(task);
  }

  int size() {
    return waiting.size();
  }

  /** Removes and returns the tasks that have waited too long. */
  List<T> removeOverdue() {
    long now = nanoClock.getAsLong();
    List<T> overdue =
        waiting.values().stream().filter(it -> isOverdue(it, now)).map(Ticket::task).toList();
    overdue.forEach(this::remove);
    return overdue;
  }

  private boolean isOverdue(Ticket<T> ticket, long now) {
    Duration limit = isThrottled(ticket, now) ? MAX_THROTTLED_WAIT : MAX_WAIT;
    return now - ticket.addedNanos() > limit.toNanos();
  }

  /** Removes and returns the next task, unless that task must wait for the end of the pause. */
  Optional<Ticket<T>> poll() {
    long now = nanoClock.getAsLong();
    Optional<Ticket<T>> next =
        waiting.values().stream()
            .min(order(now))
            .filter(it -> !isThrottled(it, now) || now - pauseEndNanos >= 0);
    next.ifPresent(it -> remove(it.task()));
    return next;
  }

  long remainingPauseNanos() {
    return pauseEndNanos - nanoClock.getAsLong();
  }

  /** Records that a task has run bcrypt. */
  void charge(Ticket<T> ticket, boolean failed) {
    long now = nanoClock.getAsLong();
    turns++;
    ticket.address().lastTurn = turns;
    ticket.account().lastTurn = turns;
    ticket.connection().lastTurn = turns;
    if (failed) {
      ticket.account().failures = ticket.account().failuresAt(now) + 1;
      ticket.account().lastFailureNanos = now;
      if (isThrottled(ticket, now)) {
        pauseEndNanos = now + PAUSE.toNanos();
      }
    }
  }

  private boolean isThrottled(Ticket<T> ticket, long now) {
    return ticket.account().failuresAt(now) >= FREE_FAILURES;
  }

  private Comparator<Ticket<T>> order(long now) {
    return Comparator.<Ticket<T>, Boolean>comparing(it -> isThrottled(it, now))
        .thenComparingLong(it -> it.address().lastTurn)
        .thenComparingLong(it -> it.account().lastTurn)
        .thenComparingLong(it -> it.connection().lastTurn);
  }
}
