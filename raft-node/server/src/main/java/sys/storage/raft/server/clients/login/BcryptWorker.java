package sys.storage.raft.server.clients.login;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import sys.storage.raft.engine.resources.fallback.ThreadFallback;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.server.clients.login.BcryptSchedule.Ticket;

/**
 * Runs the tasks of a {@link BcryptSchedule} on one thread, so that logins cannot use up the
 * member's CPUs. The thread exists only while there are tasks. Thread-safe.
 */
final class BcryptWorker {

  /** What a task has used its turn for. */
  enum Turn {
    /** The task needed no bcrypt, because an earlier task had checked the same password. */
    UNUSED,
    SUCCEEDED,
    FAILED
  }

  private record Task(CompletableFuture<?> result, Supplier<Turn> work) {}

  private final BcryptSchedule<Task> schedule = new BcryptSchedule<>(System::nanoTime);
  private boolean running;

  /**
   * Queues work. Never blocks.
   *
   * @param result the future that the work completes. Cancelling it removes the work from the
   *     queue. It fails if the work gets no turn
   */
  void submit(
      InetSocketAddress client, String account, CompletableFuture<?> result, Supplier<Turn> work) {
    var task = new Task(result, work);
    add(client, account, task).ifPresent(BcryptWorker::refuse);
    var _ = result.whenComplete((_, _) -> remove(task));
  }

  synchronized int waiting() {
    return schedule.size();
  }

  private synchronized Optional<Task> add(InetSocketAddress client, String account, Task task) {
    if (!running) {
      // A virtual thread is not preempted, so bcrypt would delay the other virtual threads.
      ThreadFallback.PROCESS.start("bcrypt", this::run);
      running = true;
    }
    notifyAll();
    return schedule.add(client, account, task);
  }

  private synchronized void remove(Task task) {
    schedule.remove(task);
  }

  private static void refuse(Task task) {
    task.result().completeExceptionally(new EtcdFailure(EtcdFailure.Reason.TOO_MANY_LOGINS));
  }

  private void run() {
    while (keepsRunning()) {
      removeOverdue().forEach(BcryptWorker::refuse);
      pollOrPause().ifPresent(this::execute);
    }
  }

  private synchronized boolean keepsRunning() {
    running = schedule.size() > 0;
    return running;
  }

  private synchronized List<Task> removeOverdue() {
    return schedule.removeOverdue();
  }

  private synchronized Optional<Ticket<Task>> pollOrPause() {
    Optional<Ticket<Task>> next = schedule.poll();
    if (next.isEmpty()) {
      try {
        TimeUnit.NANOSECONDS.timedWait(this, schedule.remainingPauseNanos());
      } catch (InterruptedException _) {
        // The waiting tasks still need this thread, which ends after the last of them.
      }
    }
    return next;
  }

  private void execute(Ticket<Task> ticket) {
    try {
      Turn turn = ticket.task().work().get();
      if (turn != Turn.UNUSED) {
        synchronized (this) {
          schedule.charge(ticket, turn == Turn.FAILED);
        }
      }
    } catch (RuntimeException fault) {
      ticket.task().result().completeExceptionally(fault);
    }
  }
}
