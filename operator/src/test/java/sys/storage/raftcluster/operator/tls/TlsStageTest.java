package sys.storage.raftcluster.operator.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The way of a running cluster to TLS and back. A pod is written as what its member speaks: plain,
 * both, required, unknown or none; with a + when it has a certificate.
 */
class TlsStageTest {

  @ParameterizedTest
  @CsvSource({
    // A new cluster has never spoken plain text.
    "OFF, true, ABSENT, '', REQUIRED",
    // On.
    "OFF, true, PLAIN, 'plain plain plain', BOTH",
    "OFF, true, PLAIN, '', BOTH",
    "BOTH, true, PLAIN, 'plain plain plain', BOTH",
    "BOTH, true, WITH_CERTIFICATE, '+both plain plain', BOTH",
    "BOTH, true, WITH_CERTIFICATE, '+both +both unknown', BOTH",
    "BOTH, true, WITH_CERTIFICATE, '+both +both +both', REQUIRED",
    "BOTH, true, WITH_CERTIFICATE, '+both +both +none', REQUIRED",
    // A node that does not know TLS would be cut off.
    "BOTH, true, WITH_CERTIFICATE, '+both +plain +both', BOTH",
    "REQUIRED, true, WITH_CERTIFICATE, '+required +both +required', REQUIRED",
    // Others have altered the template, and a pod came of it.
    "REQUIRED, true, WITH_CERTIFICATE, '+required plain +required', BOTH",
    // Off.
    "REQUIRED, false, WITH_CERTIFICATE, '+required +both +required', REQUIRED",
    "REQUIRED, false, WITH_CERTIFICATE, '+required +unknown +required', REQUIRED",
    "REQUIRED, false, WITH_CERTIFICATE, '+required +required +required', BOTH",
    "BOTH, false, WITH_CERTIFICATE, '+both +required +both', BOTH",
    "BOTH, false, WITH_CERTIFICATE, '+both +unknown +both', BOTH",
    "BOTH, false, WITH_CERTIFICATE, '+both +both +both', LEAVING",
    "BOTH, false, WITH_CERTIFICATE, '+both +none +both', LEAVING",
    "LEAVING, false, WITH_CERTIFICATE, '+both +both +both', LEAVING",
    "LEAVING, false, PLAIN, 'plain +both +both', LEAVING",
    "LEAVING, false, PLAIN, 'plain +unknown plain', LEAVING",
    "LEAVING, false, PLAIN, 'plain plain plain', OFF",
    "OFF, false, PLAIN, 'plain plain plain', OFF",
    "OFF, false, ABSENT, '', OFF",
    // Back in the middle.
    "BOTH, false, WITH_CERTIFICATE, '+both plain plain', LEAVING",
    "BOTH, false, PLAIN, 'plain plain plain', LEAVING",
    "LEAVING, true, PLAIN, 'plain +both +both', BOTH",
    "BOTH, true, PLAIN, 'plain +both +both', BOTH",
    // No pod runs.
    "REQUIRED, false, WITH_CERTIFICATE, '', BOTH",
    "BOTH, false, WITH_CERTIFICATE, '', LEAVING",
    "LEAVING, false, PLAIN, '', OFF",
    // Others have deleted the Secret.
    "OFF, true, WITH_CERTIFICATE, '+required +required +required', REQUIRED",
    "OFF, true, WITH_CERTIFICATE, '+both plain plain', BOTH",
    "OFF, false, WITH_CERTIFICATE, '+required +required +required', BOTH",
  })
  void theNextStageCutsNobodyOff(
      TlsStage now, boolean asked, TlsStage.Template template, String pods, TlsStage next) {
    assertThat(now.next(asked, template, pods(pods))).isEqualTo(next);
  }

  private static List<TlsStage.Pod> pods(String text) {
    return Arrays.stream(text.split(" "))
        .filter(pod -> !pod.isEmpty())
        .map(pod ->
            new TlsStage.Pod(
                pod.startsWith("+"),
                TlsStage.Speech.valueOf(pod.replace("+", "").toUpperCase(java.util.Locale.ROOT))))
        .toList();
  }
}
