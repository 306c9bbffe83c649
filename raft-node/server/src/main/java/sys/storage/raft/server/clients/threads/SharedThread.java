package sys.storage.raft.server.clients.threads;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import sys.storage.raft.engine.member.UncaughtErrors;

/**
 * Runs short tasks in batches on one virtual thread. One write can wake thousands of watch streams,
 * and one frame can hold hundreds of reads. A thread and a socket write for each would cost more
 * than the work.
 *
 * <p>A task must call {@link #leave} before it waits or works for long. Thread-safe.
 */
public final class SharedThread {

  /** Limits the delay of the actions that wait for the end of a batch. */
  static final int BATCH_TASKS = 64;

  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private volatile @Nullable Thread shared;

  /** Only the shared thread uses this list. */
  private final List<Runnable> afterBatch = new ArrayList<>();

  /** Queues a task. Never blocks. */
  public synchronized void execute(Runnable task) {
    waiting.add(task);
    if (shared == null) {
      startNextBatch();
    }
  }

  /** Runs an action when the batch ends, or at once if the calling task has left its batch. */
  public void afterBatch(Runnable action) {
    if (isShared()) {
      afterBatch.add(action);
    } else {
      action.run();
    }
  }

  /** Ends the batch. The calling task keeps its thread, and the waiting tasks get a new one. */
  public void leave() {
    if (isShared()) {
      try {
        afterBatch.forEach(Runnable::run);
      } finally {
        afterBatch.clear();
        startNextBatch();
      }
    }
  }

  private boolean isShared() {
    return Thread.currentThread().equals(shared);
  }

  private synchronized void startNextBatch() {
    if (waiting.isEmpty()) {
      shared = null;
    } else {
      Thread next = Thread.ofVirtual().unstarted(UncaughtErrors.reporting(this::runBatch));
      shared = next;
      next.start();
    }
  }

  private void runBatch() {
    try {
      for (int done = 0; done < BATCH_TASKS && isShared(); done++) {
        Runnable task = poll();
        if (task == null) {
          break;
        }
        task.run();
      }
    } finally {
      leave();
    }
  }

  private synchronized @Nullable Runnable poll() {
    return waiting.poll();
  }
}
