package sys.storage.raftcluster.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raftcluster.operator.pass.report.ClusterEvent;
import sys.storage.raftcluster.operator.workload.BackupPods;

/** Drills by operators that remember nothing. */
class RestoreDrillsTest {

  private static final String DEMO = "demo";
  private final DrillWorld world = new DrillWorld();

  private void begin(String backup) throws IOException {
    world.cluster(DEMO, "");
    world.backup(DEMO, backup);
    world.pass(DEMO);
  }

  private String tried() {
    return world
        .pod(DEMO)
        .map(pod -> pod.getMetadata().getLabels().get(BackupPods.DRILL))
        .orElse("none");
  }

  private void assertCondition(String status, String reason, String text) {
    Condition condition = world.verified(DEMO);
    assertThat(condition.getStatus()).isEqualTo(status);
    assertThat(condition.getReason()).isEqualTo(reason);
    assertThat(condition.getMessage()).contains(text);
  }

  @Test
  void theNewestBackupIsRestoredOnceADay() throws IOException {
    world.cluster(DEMO, "");
    world.pass(DEMO);
    assertCondition("False", "NoBackup", "there is no backup yet");
    world.backup(DEMO, "first");
    world.later(Duration.ofMinutes(1));
    world.backup(DEMO, "second");
    world.pass(DEMO);
    assertThat(tried()).isEqualTo("second");
    assertCondition("False", "NotTried", "a test restore of second is in progress");

    world.podFinds(DEMO, true, "revision 7 with 2 keys");
    world.pass(DEMO);
    assertCondition("True", "Verified", "revision 7 with 2 keys");
    assertThat(world.verifiedBackup("second").map(Condition::getStatus)).contains("True");
    assertThat(world.events)
        .extracting(event -> event.reason().text())
        .containsExactly("BackupVerified");

    world.later(Duration.ofHours(23));
    world.pass(DEMO);
    assertThat(tried()).isEqualTo("none");
    world.later(Duration.ofHours(1));
    world.pass(DEMO);
    assertThat(tried()).isEqualTo("second");
    world.podFinds(DEMO, true, "revision 7 with 2 keys");
    world.pass(DEMO);
    assertThat(world.events).as("nothing has changed").hasSize(1);
  }

  @Test
  void theTrialMemberHasTheMemoryOfAMemberAndNoSecrets() throws IOException {
    begin("first");
    Container container = world.pod(DEMO).orElseThrow().getSpec().getContainers().getFirst();
    assertThat(container.getArgs())
        .contains("try-backup", "--backup=demo-1b2c3d4e/first", "--work-dir=/tmp");
    assertThat(container.getResources().getLimits()).containsEntry("memory", new Quantity("1Gi"));
    assertThat(container.getVolumeMounts())
        .extracting("mountPath")
        .containsExactlyInAnyOrder("/tmp", "/backups");
  }

  @Test
  void aDamagedBackupIsToldAndTheNextOneTriedAtOnce() throws IOException {
    begin("first");
    world.podFinds(DEMO, false, "the checksum of part 1 has changed");
    world.pass(DEMO);
    assertCondition("False", "BackupDamaged", "the checksum of part 1 has changed");
    assertThat(world.verifiedBackup("first").map(Condition::getStatus)).contains("False");
    assertThat(world.events)
        .extracting(ClusterEvent::severity)
        .contains(ClusterEvent.Severity.WARNING);
    world.pass(DEMO);
    assertThat(tried()).isEqualTo("none");

    world.later(Duration.ofMinutes(1));
    world.backup(DEMO, "second");
    world.pass(DEMO);
    assertThat(tried()).isEqualTo("second");
    assertCondition("False", "BackupDamaged", "first failed a test restore");
  }

  @Test
  void aDestinationThatIsAwaySaysNothingAboutTheBackupAndIsAskedAgainInAnHour() throws IOException {
    begin("first");
    world.podFails(DEMO, 5, "s3://b cannot be reached");
    world.pass(DEMO);
    assertCondition("False", "NotTried", "s3://b cannot be reached");
    world.podFails(DEMO, 6, "s3://b cannot be reached");
    world.pass(DEMO);
    assertCondition("False", "DrillFailed", "s3://b cannot be reached");
    assertThat(world.verifiedBackup("first")).isEmpty();

    world.later(Duration.ofMinutes(59));
    world.pass(DEMO);
    assertThat(tried()).isEqualTo("none");
    world.later(Duration.ofMinutes(1));
    world.pass(DEMO);
    assertThat(tried()).isEqualTo("first");
  }

  @Test
  void figuresTellWhenABackupWasTriedAndWhenTheNextIsDue() throws IOException {
    world.cluster(DEMO, ", schedule: '0 3 * * *'");
    world.backup(DEMO, "first");
    long begun = world.now().getEpochSecond();
    world.pass(DEMO);
    world.podFinds(DEMO, true, "revision 7 with 2 keys");
    world.pass(DEMO);
    world.pass(DEMO);
    assertThat(world.figures)
        .containsEntry("demo NEWEST_BACKUP", begun)
        .containsEntry("demo NEWEST_DRILL", begun)
        .containsEntry("demo DRILL_DUE", begun + 86_400)
        .containsEntry("demo VERIFIED", 1L);
    assertThat(world.figures.getOrDefault("demo BACKUP_DUE", 0L)).isBetween(begun, begun + 86_400);

    world.later(Duration.ofDays(1));
    world.pass(DEMO);
    world.podFinds(DEMO, false, "the checksum of part 1 has changed");
    world.pass(DEMO);
    world.pass(DEMO);
    assertThat(world.figures).containsEntry("demo VERIFIED", 0L);
  }

  @Test
  void aDrillThatTakesTooLongEnds() throws IOException {
    begin("first");
    world.podFails(DEMO, 1, "the store is slow");
    world.later(Duration.ofMinutes(59));
    world.pass(DEMO);
    assertThat(tried()).isEqualTo("first");
    world.later(Duration.ofMinutes(2));
    world.pass(DEMO);
    assertThat(tried()).isEqualTo("none");
    assertCondition("False", "DrillFailed", "the pod did not finish within an hour");
  }

  @Test
  void aBackupThatIsDeletedMeanwhileIsNoBadNews() throws IOException {
    begin("first");
    world.later(Duration.ofMinutes(1));
    world.backup(DEMO, "second");
    world.deleteBackup("first");
    world.podFinds(DEMO, false, "there is no backup first");
    world.pass(DEMO);
    world.pass(DEMO);
    assertThat(tried()).isEqualTo("second");
    assertThat(world.events).isEmpty();
  }

  /** However far it came, the next one ends with the same. */
  @Test
  void anOperatorMayBeKilledAnywhere() throws IOException {
    world.cluster(DEMO, "");
    world.backup(DEMO, "first");
    int calls = 0;
    boolean killed = true;
    while (killed) {
      world.later(Duration.ofDays(1));
      world.pass(DEMO);
      assertThat(tried()).isEqualTo("first");
      boolean good = calls % 2 == 0;
      world.podFinds(DEMO, good, "after %d calls".formatted(calls));
      killed = isKilledAfter(calls);
      world.pass(DEMO);
      assertThat(tried()).isEqualTo("none");
      assertCondition(
          good ? "True" : "False", good ? "Verified" : "BackupDamaged", "after " + calls);
      calls++;
    }
    assertThat(calls).as("steps of the last pass").isGreaterThan(5);
  }

  private boolean isKilledAfter(int calls) {
    world.incidents.killAfter(calls);
    try {
      world.pass(DEMO);
      return false;
    } catch (KubernetesClientException e) {
      return true;
    } finally {
      world.incidents.killAfter(Integer.MAX_VALUE);
    }
  }

  @Test
  void drillsRunSideBySideUpToALimit() throws IOException {
    fillTheSlots();
    world.podFinds(DEMO, true, "");
    world.pass(DEMO);
    world.pass("late");
    assertThat(world.pod("late")).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"false, 3", "true, 11"})
  void aDrillThatHangsGivesUpItsSlot(boolean started, int minutes) throws IOException {
    fillTheSlots();
    for (String cluster : List.of("second", "third")) {
      world.podRuns(cluster + "-drill", true);
    }
    if (started) {
      world.podRuns("demo-drill", false);
    }
    world.later(Duration.ofMinutes(minutes - 2));
    world.pass("late");
    assertThat(world.pod("late")).isEmpty();
    world.later(Duration.ofMinutes(2));
    world.pass("late");
    assertThat(world.pod("late")).isPresent();
  }

  private void fillTheSlots() throws IOException {
    List<String> clusters = List.of(DEMO, "second", "third", "late");
    for (String cluster : clusters) {
      world.cluster(cluster, "");
      world.backup(cluster, cluster + "-backup");
      world.pass(cluster);
    }
    assertThat(clusters)
        .map(it -> world.pod(it).isPresent())
        .containsExactly(true, true, true, false);
    assertThat(world.verified("late").getMessage()).contains("waits for another drill");
  }

  @Test
  void theSpecificationSaysWhen() throws IOException {
    world.cluster(DEMO, ", drill: never");
    world.cluster("other", ", drill: at night");
    world.backup(DEMO, "first");
    world.backup("other", "others");
    world.pass(DEMO);
    world.pass("other");
    assertThat(tried()).isEqualTo("none");
    assertThat(world.hasCondition(DEMO)).isFalse();
    assertThat(world.verified("other").getMessage())
        .startsWith("drill 'at night' is not a valid cron schedule");
  }
}
