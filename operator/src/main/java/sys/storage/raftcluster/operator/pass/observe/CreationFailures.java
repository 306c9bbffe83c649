package sys.storage.raftcluster.operator.pass.observe;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sys.storage.raftcluster.operator.workload.DesiredObjects;

/**
 * Finds out why a StatefulSet has fewer pods than desired. Only the StatefulSet's events name the
 * quota or webhook that rejects the pods.
 */
public final class CreationFailures {

  /** The reason of the events that report a rejected pod. */
  public static final String REASON = "FailedCreate";

  private static final Duration BETWEEN_RETRIES = Duration.ofMinutes(1);

  private CreationFailures() {}

  /** Whether there are fewer pods than the StatefulSet wants. */
  public static boolean arePossible(Optional<StatefulSet> set, Collection<Pod> pods) {
    return set.filter(found -> pods.size() < found.getSpec().getReplicas()).isPresent();
  }

  /**
   * Returns the message of the newest failure. Events older than the newest pod are ignored,
   * because Kubernetes keeps events for an hour, even after the problem is fixed. If the problem
   * remains, the next attempt to create a pod produces a new event.
   */
  static Optional<String> latest(
      Optional<StatefulSet> set, Collection<Pod> pods, Collection<Event> events) {
    String newestPod =
        pods.stream()
            .map(pod -> seconds(pod.getMetadata().getCreationTimestamp()))
            .max(Comparator.naturalOrder())
            .orElse("");
    return arePossible(set, pods)
        ? events.stream()
            .filter(event -> REASON.equals(event.getReason()))
            .filter(event -> time(event).compareTo(newestPod) >= 0)
            .max(Comparator.comparing(CreationFailures::time))
            .map(Event::getMessage)
        : Optional.empty();
  }

  /** Whether the operator should rewrite the StatefulSet, only to make its controller retry. */
  static boolean isRetryDue(StatefulSet set, Instant now) {
    return Optional.ofNullable(set.getMetadata().getAnnotations())
        .map(annotations -> annotations.get(DesiredObjects.WRITTEN))
        .filter(written -> written.compareTo(now.minus(BETWEEN_RETRIES).toString()) > 0)
        .isEmpty();
  }

  /** The time of an event, truncated to seconds. */
  private static String time(Event event) {
    return seconds(PodEvents.time(event));
  }

  /** Truncates a time to seconds, as in {@code 2026-01-01T10:00:00}. All times are in UTC. */
  private static String seconds(@Nullable String time) {
    return time == null ? "" : time.replaceFirst("[.Z].*", "");
  }
}
