package sys.storage.harness.lab.soak;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import sys.storage.harness.linearizability.format.Note;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.Cluster;

/** Scales from three members to five and back, repeatedly. Sometimes reverts a change midway. */
final class Scaling {

  static final int FEW = 3;
  static final int MANY = 5;

  /** Generous, because faults continue during scaling and some of them leave no quorum. */
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private static final int ONE_IN = 4;

  private final Cluster cluster;
  private final Events events;
  private final Lock lock;
  private final Random random;

  /**
   * Prepares the scaling steps.
   *
   * @param lock the lock to hold while the cluster is being scaled
   */
  Scaling(Cluster cluster, Events events, Lock lock, long seed) {
    this.cluster = cluster;
    this.events = events;
    this.lock = lock;
    this.random = new Random(seed);
  }

  /**
   * Scales while {@code wanted} is true, and finishes with three members.
   *
   * @throws sys.storage.harness.testbed.cluster.StepFailed if a change does not complete
   */
  void run(BooleanSupplier wanted) {
    int replicas = FEW;
    while (wanted.getAsBoolean()) {
      Await.pause(random.nextInt(500, 3_000));
      replicas = change(replicas);
    }
    if (replicas != FEW) {
      change(replicas);
    }
  }

  /**
   * Scales to five members and back to three, and completes both changes.
   *
   * @throws sys.storage.harness.testbed.cluster.StepFailed if a change does not complete
   */
  void outAndIn() {
    for (int from : List.of(FEW, MANY)) {
      Await.pause(random.nextInt(500, 3_000));
      change(from, false);
    }
  }

  private int change(int from) {
    return change(from, random.nextInt(ONE_IN) == 0);
  }

  /** Makes one change, and returns the resulting number of members. */
  private int change(int from, boolean backAgain) {
    int to = from == FEW ? MANY : FEW;
    lock.lock();
    try {
      Note note =
          events.scalingBegun(
              backAgain ? "%d → %d, and back".formatted(from, to) : "%d → %d".formatted(from, to));
      cluster.scale(to);
      if (backAgain) {
        Await.pause(random.nextInt(200, 4_000));
        cluster.scale(from);
      }
      int wanted = backAgain ? from : to;
      cluster.awaitReady(wanted, LIMIT);
      events.scalingEnded(note);
      return wanted;
    } finally {
      lock.unlock();
    }
  }
}
