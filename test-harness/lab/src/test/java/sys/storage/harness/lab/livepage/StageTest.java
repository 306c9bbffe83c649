package sys.storage.harness.lab.livepage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.harness.lab.livepage.Moment.Request;
import sys.storage.harness.lab.livepage.Stage.Cluster;
import sys.storage.harness.lab.livepage.Stage.Played;
import sys.storage.harness.simulation.script.Parser;
import sys.storage.harness.simulation.script.play.Player;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Claim;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Majority;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Member;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Part;

/** What becomes of clicks. */
@Tag("long")
class StageTest {

  private static final long SECOND = 1_000_000_000;
  private static final long BEGIN = 10 * SECOND;

  private final Stage stage = new Stage();
  private final List<Click> clicks = new ArrayList<>();

  @AfterEach
  void end() {
    stage.close();
  }

  private Played press(long atNanos, String button) {
    clicks.add(new Click(atNanos, Button.parse(button)));
    return stage.play(clicks, 0);
  }

  private static Moment last(Played played, int cluster) {
    return played.clusters().get(cluster).moments().getLast();
  }

  private static Moment first(Cluster cluster, Predicate<Moment> holds) {
    return cluster.moments().stream().filter(holds).findFirst().orElseThrow();
  }

  /** A leader has written the list of five down, and nobody else has it. */
  private Played growUntilTheNewListIsWritten() {
    Played grown = press(BEGIN, "scale 5");
    long[] written =
        grown.clusters().stream()
            .mapToLong(it -> first(it, StageTest::countsByFive).frame().atNanos())
            .toArray();
    assertThat(written[0]).as("both at one moment").isEqualTo(written[1]);
    return press(written[0], "cut 2");
  }

  private static boolean countsByFive(Moment moment) {
    return moment.frame().claims().stream()
        .flatMap(claim -> claim.majorities().stream())
        .anyMatch(it -> it.voters().size() == 5);
  }

  private static List<Boolean> reached(Moment moment) {
    return moment.frame().claims().stream()
        .flatMap(claim -> claim.majorities().stream())
        .map(Majority::reached)
        .toList();
  }

  @Test
  void withoutAJointConfigurationBothSidesOfACutDecide() {
    growUntilTheNewListIsWritten();
    Moment end = last(press(clicks.getLast().atNanos(), "write"), 0);

    assertThat(end.frame().claims()).hasSize(2).allMatch(Claim::leads);
    assertThat(reached(end)).containsExactly(true, true);
    assertThat(end.frame().claims().getFirst().majorities().getFirst().agree())
        .isEqualTo(new TreeSet<>(List.of(0, 1)));
    assertThat(end.frame().claims().getLast().majorities().getFirst().agree())
        .isEqualTo(new TreeSet<>(List.of(2, 3, 4)));
    assertThat(end.requests()).extracting(Request::index).doesNotContain(Optional.empty());
    assertThat(end.requests())
        .extracting(Request::index)
        .containsOnly(end.requests().getFirst().index());
  }

  @Test
  void withAJointConfigurationOneSideWaits() {
    growUntilTheNewListIsWritten();
    Moment end = last(press(clicks.getLast().atNanos(), "write"), 1);

    assertThat(end.frame().claims()).extracting(Claim::leads).containsExactly(true, false);
    assertThat(reached(end)).containsExactly(true, false, true);
    assertThat(end.requests())
        .extracting(request -> request.answeredBy().isPresent())
        .containsExactly(true, false);
  }

  @Test
  void theCheckerFindsTheLossOnTheLeftAloneAndTheScenarioRepeatsBothRuns() {
    growUntilTheNewListIsWritten();
    long written = press(clicks.getLast().atNanos(), "write").endNanos();
    long read = press(written, "read").endNanos();
    Played healed = press(read, "cut");

    assertThat(last(healed, 0).linearizable()).contains(false);
    assertThat(last(healed, 0).requests()).filteredOn(Request::lost).hasSize(1);
    assertThat(last(healed, 1).linearizable()).contains(true);
    assertThat(last(healed, 1).requests())
        .noneMatch(Request::lost)
        .allMatch(request -> request.answeredBy().isPresent());
    for (Cluster cluster : healed.clusters()) {
      // Its last lines expect what clients were told here.
      var repeated = Player.play(Parser.parse(cluster.scenario()), _ -> {});
      assertThat(repeated.simulated().toNanos()).isEqualTo(healed.endNanos());
      assertThat(repeated.hash()).as(cluster.mode()).isEqualTo(cluster.hash());
    }
    assertThat(healed.clusters().getFirst().scenario()).contains("expect violated Linearizability");
  }

  @Test
  void theSameClicksGiveTheSameRunWhereverTheyBegin() {
    press(BEGIN, "write");
    Played whole = press(BEGIN + 5 * SECOND, "kill-leader");
    try (var other = new Stage()) {
      assertThat(other.play(clicks, 0)).isEqualTo(whole);
      other.play(clicks.subList(0, 1), 0);
      assertThat(other.play(clicks, 0)).isEqualTo(whole);
    }
  }

  @Test
  void killedMembersComeBackAndAWipedOneIsReplaced() {
    long killed = press(BEGIN, "kill-leader").endNanos();
    long started = press(killed, "start").endNanos();
    long wiped = press(started, "wipe 0").endNanos();
    Played end = press(wiped, "write");
    assertThat(last(end, 0).frame().members())
        .extracting(Member::part)
        .containsOnly(Part.FOLLOWER, Part.LEADER);
    for (Cluster cluster : end.clusters()) {
      Moment now = cluster.moments().getLast();
      assertThat(reached(now)).containsExactly(true);
      assertThat(now.frame().claims().getFirst().majorities().getFirst().agree()).hasSize(3);
      assertThat(now.requests()).allMatch(request -> request.answeredBy().isPresent());
    }
  }

  @Test
  void whereADiskWithTheLastCopiesIsLostTheRunEndsWithTheReason() {
    long killed = press(BEGIN, "kill-leader").endNanos();
    long wiped = press(killed, "wipe 0").endNanos();
    assertThatThrownBy(() -> press(wiped, "start"))
        .isInstanceOf(Stage.DiskNeeded.class)
        .hasMessageContaining("Go back to before the disk was wiped");
  }

  @Test
  void unplayableInputIsRefusedWithTheReason() {
    assertThatThrownBy(() ->
            stage.play(
                List.of(new Click(2, new Button.Write()), new Click(1, new Button.Write())), 0))
        .hasMessageContaining("order of their times");
    assertThatThrownBy(() -> stage.play(List.of(), Long.MAX_VALUE)).hasMessageContaining("longer");
    assertThatThrownBy(() -> Button.parse("scale 9"))
        .hasMessageContaining("'scale 9' is no button");
    assertThatThrownBy(() -> Button.parse("cut 2 1")).hasMessageContaining("no button");
  }
}
