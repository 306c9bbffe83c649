package sys.storage.harness.testbed.cluster;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** A step that runs in a thread of its own. Its failure reaches the thread that waits for it. */
public final class Sideline implements AutoCloseable {

  private final String name;
  private final FutureTask<Boolean> task;

  /** Starts the step. */
  public Sideline(String name, Runnable step) {
    this.name = name;
    this.task = new FutureTask<>(step, true);
    Thread.ofPlatform().daemon().name(name).start(task);
  }

  public boolean runs() {
    return !task.isDone();
  }

  /**
   * Waits for the end of the step.
   *
   * @throws StepFailed if the step has failed
   */
  public void await() {
    try {
      task.get();
    } catch (ExecutionException e) {
      throw new StepFailed(
          name + ": " + (e.getCause() instanceof StepFailed known ? known.reason() : e.getCause()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StepFailed("interrupted");
    }
  }

  /** Interrupts the step if it still runs. */
  @Override
  public void close() {
    task.cancel(true);
  }
}
