package sys.storage.harness.simulation.world.client;

/** A client that works by itself between {@link #start} and {@link #stop}. */
public interface BackgroundClient {

  void start();

  /**
   * Makes the client prefer members that answer, and pause at least {@code nanos} between
   * operations. The lighter load lets learners catch up.
   */
  void calmDown(long nanos);

  /** Stops starting new operations. */
  void stop();

  /** Whether everything that the client started has finished. */
  boolean isIdle();
}
