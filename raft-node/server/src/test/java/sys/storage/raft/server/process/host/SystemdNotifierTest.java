package sys.storage.raft.server.process.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemdNotifierTest {
  private static final SystemdNotifier.Health READY =
      new SystemdNotifier.Health(true, true, true, Optional.empty());

  private final List<String> sent = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({
    // alive, in a cluster, knows a leader, seconds, messages
    "true, false, false, 0, READY=1 WATCHDOG=1",
    "true, true, false, 9, WATCHDOG=1",
    "true, true, false, 10, READY=1 WATCHDOG=1",
    "true, true, true, 59, WATCHDOG=1",
    "true, true, true, 60, READY=1 WATCHDOG=1",
    "false, true, true, 0, ''"
  })
  void aMemberThatIsNotReadyDelaysTheBootOnlyForAWhile(
      boolean alive, boolean inCluster, boolean leader, int seconds, String expected) {
    new SystemdNotifier(sent::add)
        .report(
            new SystemdNotifier.Health(alive, inCluster, leader, Optional.of("a\nb")),
            Duration.ofSeconds(seconds));
    assertThat(sent)
        .containsExactly((expected.replace(' ', '\n') + "\nSTATUS=not ready: a b").strip());
  }

  @Test
  void readinessIsRepeatedUntilItHasBeenSent() {
    var notifier = new SystemdNotifier(message -> sent.add(message) && sent.size() > 1);
    for (int i = 0; i < 3; i++) {
      notifier.report(READY, Duration.ZERO);
    }
    assertThat(sent).map(it -> it.contains("READY=1")).containsExactly(true, true, false);
  }
}
