package sys.storage.harness.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import sys.storage.harness.bench.compare.ControlPlaneUse.Reading;

class ControlPlaneUseTest {

  @Test
  void theMeanCoversThePhasesCallsOfOneMethodAtAllMembers() {
    var before = new Reading(0, 0, series("Txn", "100", "9.0"));
    var after =
        new Reading(
            0,
            0,
            series("Txn", "200", "10.0")
                + series("Watch", "1", "200")
                + series("Txn", "9e+02", "3"));

    assertThat(after.callsSince(before, "grpc_method=\"Txn\"")).isEqualTo(1_000);
    assertThat(after.meanMillisSince(before, "grpc_method=\"Txn\"")).isEqualTo(4);
  }

  private static String series(String method, String count, String seconds) {
    return """
    grpc_server_handling_seconds_bucket{grpc_method="%1$s",le="+Inf"} %2$s
    grpc_server_handling_seconds_count{grpc_method="%1$s"} %2$s
    grpc_server_handling_seconds_sum{grpc_method="%1$s"} %3$s
    """
        .formatted(method, count, seconds);
  }
}
