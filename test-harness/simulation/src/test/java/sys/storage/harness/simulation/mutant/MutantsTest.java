package sys.storage.harness.simulation.mutant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.harness.mutation.Edit;
import sys.storage.harness.mutation.Mutant;
import sys.storage.harness.simulation.SeedRun;

/** That mutants die of what is broken in them, and of nothing else. */
@Tag("long")
final class MutantsTest {

  private static final Mutant NOTHING_BROKEN =
      Mutant.mutant("nothing is broken", "", Set.of("none"));

  @Test
  void whereNothingIsBrokenARunIsTheSame() {
    var run = new MutantRun(NOTHING_BROKEN);
    for (long seed = 1; seed <= 3; seed++) {
      assertThat(run.seed(seed))
          .containsEntry(MutantSeed.HASH, Long.toHexString(new SeedRun(seed).run().hash()))
          .doesNotContainKey(MutantSeed.KILLER);
    }
  }

  @Test
  void aMutantThatKeepsTheRulesSurvives() {
    var harmless =
        Mutant.mutant(
            "up to date is what it was before",
            "",
            Set.of("none"),
            Changes.core(
                "log.RaftLog", new Edit.CallsInstead("isUpToDate", "lastTerm", "lastTerm")));
    assertThat(new MutantRun(harmless).run(3).killer()).isEmpty();
  }

  @Test
  void aMutantIsKilledByTheInvariantItOffends() {
    MutantOutcome fate =
        new MutantRun(mutant("entries are acknowledged before they are durable")).run(10);
    assertThat(fate.killer()).contains("DurableBeforeAcknowledged");
    assertThat(fate.isKilled()).isTrue();
  }

  @Test
  void aLeaseThatEndsEarlyIsNoticed() {
    MutantOutcome fate = new MutantRun(mutant("leases run out by the wall clock")).run(20);
    assertThat(fate.killer()).contains("LeasesEndInTime");
  }

  @Test
  void entriesThatDoDifferentThingsAreNoticed() {
    for (Mutant mutant : StateMutants.all()) {
      MutantOutcome fate = new MutantRun(mutant).run(5);
      assertThat(fate.isKilled()).as(fate.row()).isTrue();
    }
  }

  @Test
  void watchesThatBreakAGuaranteeAreNoticed() {
    for (Mutant mutant : WatchMutants.all()) {
      MutantOutcome fate = new MutantRun(mutant).run(10);
      assertThat(fate.isKilled()).as("%s %s", fate.row(), fate.text()).isTrue();
    }
  }

  @Test
  void aStandbyThatCopiesUncommittedEntriesIsNoticed() {
    MutantOutcome fate =
        new MutantRun(mutant("a standby is sent entries that are not committed")).run(10);
    assertThat(fate.killer()).contains("StandbysHaveCommittedStates");
  }

  private static Mutant mutant(String name) {
    return Catalogue.all().stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
  }

  @Test
  void dyingOfSomethingElseIsNotAKill() {
    var broken =
        Mutant.mutant(
            "fsync is left out, and another invariant is said to notice",
            "",
            Set.of("LogMatching"),
            Changes.server(
                "engine.storage.log.DurableLog", new Edit.CallSkipped("writeFrame", "sync")));
    MutantOutcome fate = new MutantRun(broken).run(20);
    assertThat(fate.killer()).isPresent();
    assertThat(fate.isKilled()).isFalse();
  }

  @Test
  void aMutantThatDoesNotFitTheProductIsRefused() {
    var outdated =
        Mutant.mutant(
            "of last year",
            "",
            Set.of("none"),
            Changes.core("log.RaftLog", new Edit.Returns("isNoMethodOfIt", true)));
    assertThatThrownBy(() -> new MutantRun(outdated)).hasMessageContaining("isNoMethodOfIt");
  }

  @Test
  void everyMutantFitsTheProduct() {
    List<String> misfits = new ArrayList<>();
    for (List<Mutant> mutants : List.of(Catalogue.all(), Catalogue.open())) {
      assertThat(mutants).isNotEmpty();
      for (Mutant mutant : mutants) {
        try {
          assertThat(new MutantRun(mutant)).isNotNull();
        } catch (IllegalArgumentException e) {
          misfits.add(String.valueOf(e.getMessage()));
        }
      }
    }
    assertThat(misfits).isEmpty();
  }
}
