package sys.storage.harness.bench.compare;

import java.io.IOException;
import java.time.Duration;
import sys.storage.harness.testbed.laboratory.BackgroundProcess;

/** A store that {@link H2load} can use. */
public interface HttpStore extends Store, HttpRequests {

  int MEMBERS = 3;

  /** Starts three members, and returns once a leader is elected. */
  default void start() throws IOException {
    start(MEMBERS);
  }

  /** Starts a cluster of at most {@link #MEMBERS} members. */
  void start(int size) throws IOException;

  EtcdMembers members();

  /**
   * Adds or removes the last members in the store's safe way, and returns once that is committed.
   */
  void resize(int voters, Duration limit);

  /**
   * Kills a member with SIGKILL and starts it again, without waiting until it serves.
   *
   * @param position the member's position in {@link #members}
   */
  BackgroundProcess restart(int position);
}
