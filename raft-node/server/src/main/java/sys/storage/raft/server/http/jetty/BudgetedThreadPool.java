package sys.storage.raft.server.http.jetty;

import java.util.concurrent.Semaphore;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;
import sys.storage.raft.engine.resources.fallback.ThreadFallback;
import sys.storage.raft.server.process.limits.ProcessSizing;

/**
 * A Jetty pool whose workers are virtual threads once its budget of platform threads is used up, or
 * the system refuses one. Limits therefore do not change how many tasks may block at once.
 */
public final class BudgetedThreadPool extends QueuedThreadPool {

  private static final int IDLE_MILLIS = 10_000;
  private static final int CLIENT_WORKERS = 8;

  private final Semaphore budget;
  private final ThreadFallback fallback;

  BudgetedThreadPool(
      String name, int fewest, int most, int platformThreads, ThreadFallback fallback) {
    super(most, fewest, IDLE_MILLIS);
    this.budget = new Semaphore(platformThreads);
    this.fallback = fallback;
    setName(name);
    // By default, only one idle worker ends in each period, so those of a burst stay for an hour.
    setMaxEvictCount(most);
  }

  /** Creates the pool of an HTTP client. */
  public static BudgetedThreadPool ofClient(String name) {
    return new BudgetedThreadPool(
        name, 1, CLIENT_WORKERS, ProcessSizing.threads().perClient(), ThreadFallback.PROCESS);
  }

  static BudgetedThreadPool ofPort(String name, int fewest, int most) {
    return new BudgetedThreadPool(
        name, fewest, most, ProcessSizing.threads().perPort(), ThreadFallback.PROCESS);
  }

  @Override
  public Thread newThread(Runnable work) {
    if (budget.tryAcquire()) {
      return new Worker(work);
    }
    return Thread.ofVirtual().name(getName() + "-virtual").unstarted(work);
  }

  /** Jetty starts a thread itself, and cannot replace one that fails to start. */
  private final class Worker extends Thread {

    private final Runnable work;
    private volatile @Nullable Thread substitute;

    Worker(Runnable work) {
      this.work = work;
      setName(BudgetedThreadPool.this.getName() + "-" + threadId());
      setDaemon(BudgetedThreadPool.this.isDaemon());
    }

    @Override
    public void start() {
      if (!fallback.tryStart(getName(), super::start)) {
        substitute = Thread.ofVirtual().name(getName()).start(this::runWork);
      }
    }

    @Override
    public void run() {
      runWork();
    }

    @Override
    public void interrupt() {
      super.interrupt();
      Thread running = substitute;
      if (running != null) {
        running.interrupt();
      }
    }

    private void runWork() {
      try {
        work.run();
      } finally {
        removeThread(this);
        budget.release();
      }
    }
  }
}
