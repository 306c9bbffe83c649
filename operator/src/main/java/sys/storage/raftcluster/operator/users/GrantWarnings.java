package sys.storage.raftcluster.operator.users;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.reason.AuthReason;
import sys.storage.raftcluster.operator.pass.report.ClusterEvent;

/**
 * Tells the owner of a cluster that a grant cannot work, for as long as that is so. Thread-safe.
 */
public final class GrantWarnings {

  /** Kubernetes deletes an event after an hour. */
  private static final Duration REPEATED_AFTER = Duration.ofMinutes(50);

  private final BiConsumer<RaftCluster, ClusterEvent> events;
  private final InstantSource clock;

  /** When each warning was given, by the cluster's UID and the text. */
  private final Map<String, Instant> given = new ConcurrentHashMap<>();

  public GrantWarnings(BiConsumer<RaftCluster, ClusterEvent> events, InstantSource clock) {
    this.events = events;
    this.clock = clock;
  }

  void warn(RaftCluster cluster, String text) {
    Instant now = clock.instant();
    given.values().removeIf(it -> it.plus(REPEATED_AFTER).isBefore(now));
    if (given.putIfAbsent(cluster.getMetadata().getUid() + text, now) == null) {
      events.accept(
          cluster,
          new ClusterEvent(ClusterEvent.Severity.WARNING, AuthReason.GRANT_WITHOUT_EFFECT, text));
    }
  }
}
