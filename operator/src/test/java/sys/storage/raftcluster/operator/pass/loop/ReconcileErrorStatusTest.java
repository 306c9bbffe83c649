package sys.storage.raftcluster.operator.pass.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.model.ToolVerdict;
import sys.storage.raftcluster.operator.pass.report.ReconcileErrorStatus;

class ReconcileErrorStatusTest {

  @ParameterizedTest
  @CsvSource({"False, 2026-01-02T00:00:00Z", "True, 2026-01-01T00:00:00Z"})
  void theTransitionTimeIsWhenTheClusterBecameDegraded(String before, String expected) {
    var degraded =
        new ConditionBuilder()
            .withType("Degraded")
            .withStatus(before)
            .withLastTransitionTime("2026-01-01T00:00:00Z")
            .build();

    RaftClusterStatus after =
        ReconcileErrorStatus.of(
            RaftClusterStatus.EMPTY.withConditions(List.of(degraded)),
            1,
            new IllegalStateException("a defect"),
            Instant.parse("2026-01-02T00:00:00.5Z"));

    assertThat(after.conditions().getFirst().getLastTransitionTime()).isEqualTo(expected);
  }

  @Test
  void onlyAnErrorThatLastsFailsARelease() {
    var error = new IllegalStateException("a defect");
    RaftClusterStatus first =
        ReconcileErrorStatus.of(RaftClusterStatus.EMPTY, 2, error, Instant.EPOCH);
    RaftClusterStatus later =
        ReconcileErrorStatus.of(first, 2, error, Instant.EPOCH.plusSeconds(120));

    assertThat(ToolVerdict.of(2, first)).isEqualTo(ToolVerdict.IN_PROGRESS);
    assertThat(ToolVerdict.of(2, later)).isEqualTo(ToolVerdict.FAILED);
  }
}
