package sys.storage.raft.engine.member;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Event;

/**
 * The queue of events for the core. Each turn of the {@link CoreLoop} takes all queued events, so a
 * higher load results in larger batches.
 *
 * <p>When the mailbox is full, clients are refused and peers are blocked. Events from the node's
 * own lanes are always accepted, because the core waits for them. They need no limit, because their
 * number is bounded by the work that the core has handed out.
 *
 * <p>Commands may be {@linkplain #hold held back}, so that several share one disk write, and one
 * message and response per peer ({@link GroupCommit}).
 */
final class Mailbox {

  private final Lane loop;
  private final int clientLimit;
  private final int peerLimit;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition taken = lock.newCondition();

  private List<Event> events = new ArrayList<>();
  private final List<Event> notes = new ArrayList<>();
  private final List<Event> commands = new ArrayList<>();
  private List<Consumer<CoreStatus>> observers = new ArrayList<>();
  private int clientEvents;
  private int peerEvents;
  private boolean closed;

  private long heldUntilNanos;

  /** The number of commands that ends a hold before its deadline; 0 while there is no hold. */
  private int enoughCommands;

  /**
   * @param loop is woken when there is something to take
   */
  Mailbox(Lane loop, int clientLimit, int peerLimit) {
    this.loop = loop;
    this.clientLimit = clientLimit;
    this.peerLimit = peerLimit;
  }

  /**
   * What one turn takes.
   *
   * @param commands how many of the events are commands; the commands are at the end of the list
   */
  record Turn(List<Event> events, int commands, List<Consumer<CoreStatus>> observers) {
    static final Turn EMPTY = new Turn(List.of(), 0, List.of());
  }

  /** Queues a client's request. Returns false if the mailbox is full or closed. */
  boolean offerRequest(Event event) {
    lock.lock();
    try {
      if (closed || clientEvents >= clientLimit) {
        return false;
      }
      clientEvents++;
      events.add(event);
    } finally {
      lock.unlock();
    }
    loop.wake();
    return true;
  }

  /**
   * Queues a command. Returns false if the mailbox is full or closed. Even while commands are
   * {@linkplain #hold held back}, the first one wakes the loop, so that the loop can set a timer
   * for the end of the delay.
   */
  boolean offerCommand(Event.Propose command) {
    boolean wanted;
    lock.lock();
    try {
      if (closed || commands.size() >= clientLimit) {
        return false;
      }
      commands.add(command);
      wanted = commands.size() == 1 || commands.size() >= enoughCommands;
    } finally {
      lock.unlock();
    }
    if (wanted) {
      loop.help();
    }
    return true;
  }

  /**
   * Blocks while the mailbox is full, as backpressure on the sender. Drops the message when closed.
   */
  void putMessage(Event.Received event) throws InterruptedException {
    lock.lock();
    try {
      while (!closed && peerEvents >= peerLimit) {
        loop.wake(); // This thread may have postponed its own run of the loop (helpAfter).
        taken.await();
      }
      peerEvents++;
      if (!closed) {
        events.add(event);
      }
    } finally {
      lock.unlock();
    }
    loop.help();
  }

  /** Queues an event from one of the node's own lanes, without a limit. */
  void post(Event event) {
    lock.lock();
    try {
      if (!closed) {
        events.add(event);
      }
    } finally {
      lock.unlock();
    }
    loop.help();
  }

  /** Like {@link #post}, but does not wake the loop. The loop takes the event in its next turn. */
  void note(Event event) {
    lock.lock();
    try {
      if (!closed) {
        notes.add(event);
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Registers an observer that the event loop calls with the status after its next turn. The
   * observer is not called if the mailbox is closed first.
   */
  void observe(Consumer<CoreStatus> observer) {
    lock.lock();
    try {
      observers.add(observer);
    } finally {
      lock.unlock();
    }
    loop.wake();
  }

  /**
   * Holds commands back until a deadline, or until enough of them are queued.
   *
   * @param untilNanos by the clock of the {@link Lanes}
   */
  void hold(long untilNanos, int enough) {
    lock.lock();
    try {
      heldUntilNanos = untilNanos;
      enoughCommands = enough;
    } finally {
      lock.unlock();
    }
  }

  /** Nanoseconds until {@link #take} has something to return; at most 0 if it has now. */
  long restNanos(long nowNanos) {
    lock.lock();
    try {
      if (closed) {
        return Work.UNTIL_WOKEN;
      }
      if (!events.isEmpty() || !observers.isEmpty()) {
        return 0;
      }
      if (commands.isEmpty()) {
        return Work.UNTIL_WOKEN;
      }
      return holdsCommands(nowNanos) ? heldUntilNanos - nowNanos : 0;
    } finally {
      lock.unlock();
    }
  }

  private boolean holdsCommands(long nowNanos) {
    if (commands.size() >= enoughCommands || heldUntilNanos - nowNanos <= 0) {
      enoughCommands = 0;
    }
    return enoughCommands > 0;
  }

  /** Takes everything that is queued, except for commands that are still held back. */
  Turn take(long nowNanos) {
    lock.lock();
    try {
      if (closed) {
        return Turn.EMPTY;
      }
      events.addAll(notes);
      notes.clear();
      int going = holdsCommands(nowNanos) ? 0 : commands.size();
      if (going > 0) {
        events.addAll(commands);
        commands.clear();
      }
      var turn = new Turn(events, going, observers);
      events = new ArrayList<>();
      observers = new ArrayList<>();
      clientEvents = 0;
      peerEvents = 0;
      taken.signalAll();
      return turn;
    } finally {
      lock.unlock();
    }
  }

  int size() {
    lock.lock();
    try {
      return events.size() + commands.size();
    } finally {
      lock.unlock();
    }
  }

  /** How many commands wait. */
  int commands() {
    lock.lock();
    try {
      return commands.size();
    } finally {
      lock.unlock();
    }
  }

  boolean isClosed() {
    lock.lock();
    try {
      return closed;
    } finally {
      lock.unlock();
    }
  }

  void close() {
    lock.lock();
    try {
      closed = true;
      taken.signalAll();
    } finally {
      lock.unlock();
    }
    loop.wake();
  }
}
