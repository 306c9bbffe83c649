package sys.storage.raftcluster.operator.pass.observe;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.workload.Names;

/**
 * Extracts what Kubernetes reports about pods and claims only in events: why a container is not
 * created, why a claim gets no volume, why a pod was evicted, and which probe killed a member.
 */
public final class PodEvents {

  /** Warnings that do not prevent a pod from starting, or that the pod's status also reports. */
  private static final Set<String> NO_CAUSE =
      Set.of(
          "DNSConfigForming",
          "FailedToRetrieveImagePullSecret",
          "Unhealthy",
          "BackOff",
          "FailedScheduling",
          "Evicted");

  private static final Duration USUAL_START = Duration.ofSeconds(10);
  private static final Duration EVICTION_IS_NEWS = Duration.ofMinutes(5);

  /** Matches the random IDs in a message, which change with each attempt. */
  private static final Pattern IDENTIFIER = Pattern.compile("[0-9a-f]{12,}");

  private static final int LENGTH = 500;

  private final Collection<Event> events;

  /**
   * Wraps a list of events.
   *
   * @param events events about any objects in the cluster's namespace
   */
  public PodEvents(Collection<Event> events) {
    this.events = events;
  }

  /**
   * Whether it is worth reading events to find out why a pod is not running. A new pod first gets a
   * short time to start. That delay does not apply if the cluster is already degraded, because the
   * replacement of an evicted pod may itself be evicted at once.
   */
  public static boolean mayTell(RaftCluster cluster, Pod pod, Instant now) {
    boolean degraded =
        cluster.getStatus() != null
            && cluster.getStatus().conditions().stream()
                .anyMatch(it -> "Degraded".equals(it.getType()) && "True".equals(it.getStatus()));
    return !Readiness.of(pod, now).isReady()
        && pod.getMetadata().getDeletionTimestamp() == null
        && (degraded
            || !Readiness.isRecent(pod.getMetadata().getCreationTimestamp(), USUAL_START, now));
  }

  /** Returns the newest warning about this pod that explains why its containers do not start. */
  public Optional<String> notStarted(Pod pod) {
    return newest(
            event -> isOf(event, pod) && isWarning(event) && !NO_CAUSE.contains(event.getReason()))
        .map(event -> "%s: %s".formatted(event.getReason(), text(event.getMessage())));
  }

  /** Why a claim has no volume. */
  public Optional<String> unbound(String claim) {
    return newest(event ->
            event.getInvolvedObject() != null
                && "PersistentVolumeClaim".equals(event.getInvolvedObject().getKind())
                && claim.equals(event.getInvolvedObject().getName())
                && isWarning(event))
        .map(event -> text(event.getMessage()));
  }

  /** Why this pod, or its predecessor with the same name, was recently evicted. */
  Optional<String> evicted(Pod pod, Instant now) {
    return newest(event ->
            "Evicted".equals(event.getReason())
                && event.getInvolvedObject() != null
                && pod.getMetadata().getName().equals(event.getInvolvedObject().getName())
                && Readiness.isRecent(time(event), EVICTION_IS_NEWS, now))
        .map(event -> text(event.getMessage()));
  }

  /** Whether the kubelet has killed this pod's member because the liveness probe failed. */
  boolean endedByProbe(Pod pod) {
    return events.stream()
        .filter(event -> isOf(event, pod) && "Killing".equals(event.getReason()))
        .map(event -> String.valueOf(event.getMessage()))
        .anyMatch(text -> text.contains(Names.CONTAINER) && text.contains("failed liveness probe"));
  }

  private Optional<Event> newest(Predicate<Event> filter) {
    return events.stream()
        .filter(filter)
        .max(Comparator.comparing(event -> Optional.ofNullable(time(event)).orElse("")));
  }

  private static boolean isOf(Event event, Pod pod) {
    return event.getInvolvedObject() != null
        && String.valueOf(pod.getMetadata().getUid()).equals(event.getInvolvedObject().getUid());
  }

  private static boolean isWarning(Event event) {
    return "Warning".equals(event.getType());
  }

  /** When an event was last seen. Which timestamp is set depends on the component that wrote it. */
  static @Nullable String time(Event event) {
    return Stream.of(
            event.getLastTimestamp(),
            event.getEventTime() == null ? null : event.getEventTime().getTime(),
            event.getMetadata().getCreationTimestamp())
        .filter(time -> time != null && !time.isEmpty())
        .findFirst()
        .orElse(null);
  }

  /** Normalizes a message to one line that stays the same while the same failure repeats. */
  static String text(@Nullable String message) {
    String line =
        IDENTIFIER.matcher(String.valueOf(message).strip().replaceAll("\\s+", " ")).replaceAll("…");
    return line.substring(0, Math.min(LENGTH, line.length()));
  }
}
