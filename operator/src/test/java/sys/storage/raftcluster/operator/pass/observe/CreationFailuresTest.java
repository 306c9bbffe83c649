package sys.storage.raftcluster.operator.pass.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Why a StatefulSet lacks pods, from its events. */
class CreationFailuresTest {

  private static final Optional<StatefulSet> TWO_WANTED =
      Optional.of(new StatefulSetBuilder().withNewSpec().withReplicas(2).endSpec().build());

  private static Pod pod(String created) {
    return new PodBuilder().withNewMetadata().withCreationTimestamp(created).endMetadata().build();
  }

  private static Event failure(String message, String lastTime) {
    return new EventBuilder()
        .withNewMetadata()
        .endMetadata()
        .withReason(CreationFailures.REASON)
        .withMessage(message)
        .withLastTimestamp(lastTime)
        .build();
  }

  @Test
  void theNewestFailureIsNamed() {
    assertThat(
            CreationFailures.latest(
                TWO_WANTED,
                List.of(pod("2026-01-01T10:00:00Z")),
                List.of(
                    failure("exceeded quota: small", "2026-01-01T10:00:05Z"),
                    failure("exceeded quota: smaller", "2026-01-01T10:00:07Z"))))
        .contains("exceeded quota: smaller");
  }

  @Test
  void aFailureBeforeTheNewestPodIsPast() {
    assertThat(
            CreationFailures.latest(
                TWO_WANTED,
                List.of(pod("2026-01-01T10:00:06Z")),
                List.of(failure("exceeded quota: small", "2026-01-01T10:00:05Z"))))
        .isEmpty();
  }

  @Test
  void aFailureInTheSecondOfTheNewestPodCounts() {
    Event precise =
        new EventBuilder(failure("exceeded quota: small", ""))
            .withEventTime(new MicroTime("2026-01-01T10:00:05.250000Z"))
            .build();

    assertThat(
            CreationFailures.latest(
                TWO_WANTED, List.of(pod("2026-01-01T10:00:05Z")), List.of(precise)))
        .contains("exceeded quota: small");
  }

  @Test
  void aWholeStatefulSetHasNoFailure() {
    assertThat(
            CreationFailures.latest(
                TWO_WANTED,
                List.of(pod("2026-01-01T10:00:00Z"), pod("2026-01-01T10:00:00Z")),
                List.of(failure("exceeded quota: small", "2026-01-01T10:00:05Z"))))
        .isEmpty();
  }
}
