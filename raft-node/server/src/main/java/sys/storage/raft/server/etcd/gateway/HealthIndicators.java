package sys.storage.raft.server.etcd.gateway;

import java.util.Optional;

/** The facts about this member that health probes check. Thread-safe. */
public interface HealthIndicators {

  /** Returns etcd's name for the active alarm, if there is one. */
  Optional<String> alarm();

  boolean knowsLeader();

  boolean isLearner();

  /**
   * Returns why a read would fail now, or empty if it would succeed. May block.
   *
   * @param linearizable whether to test a linearizable read instead of a serializable one
   */
  Optional<String> faultOfRead(boolean linearizable);
}
