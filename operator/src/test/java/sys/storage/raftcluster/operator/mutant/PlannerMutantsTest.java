package sys.storage.raftcluster.operator.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sys.storage.harness.mutation.Mutant;
import sys.storage.harness.mutation.MutantWorld;

/** Each mutant must break a rule that its entry names, before any other, within some sequences. */
class PlannerMutantsTest {

  private static final long SEQUENCES = 2_000;

  static Stream<Mutant> mutants() {
    return PlannerMutants.all().stream();
  }

  /**
   * {@code make suite NAME=mutants} runs it: it takes minutes, and finds only that a check has gone
   * blind.
   */
  @Tag("mutants")
  @ParameterizedTest
  @MethodSource("mutants")
  void breaksTheRuleThatItIsAbout(Mutant mutant) {
    kill(mutant, PlannerSeed.class, new PlannerSeed());
  }

  static Stream<Mutant> updateMutants() {
    return PlannerMutants.ofUpdates().stream();
  }

  @Tag("mutants")
  @ParameterizedTest
  @MethodSource("updateMutants")
  void breaksTheUpdateRuleThatItIsAbout(Mutant mutant) {
    kill(mutant, UpdateSeed.class, new UpdateSeed());
  }

  @Tag("mutants")
  @Test
  void restartsALaggingVoterThatTheQuorumNeeds() {
    kill(PlannerMutants.ofLaggingVoter(), LaggingVoterSeed.class, new LaggingVoterSeed());
  }

  static Stream<Mutant> nodeMutants() {
    return PlannerMutants.ofNodes().stream();
  }

  @Tag("mutants")
  @ParameterizedTest
  @MethodSource("nodeMutants")
  void breaksTheNodeRuleThatItIsAbout(Mutant mutant) {
    kill(mutant, NodesSeed.class, new NodesSeed());
  }

  static Stream<Mutant> syncMutants() {
    return PlannerMutants.ofSyncs().stream();
  }

  @Tag("mutants")
  @ParameterizedTest
  @MethodSource("syncMutants")
  void breaksTheSyncRuleThatItIsAbout(Mutant mutant) {
    kill(mutant, SyncSeed.class, new SyncSeed());
  }

  static Stream<Mutant> storageMutants() {
    return PlannerMutants.ofStorage().stream();
  }

  @Tag("mutants")
  @ParameterizedTest
  @MethodSource("storageMutants")
  void breaksTheStorageRuleThatItIsAbout(Mutant mutant) {
    kill(mutant, StorageSeed.class, new StorageSeed());
  }

  static Stream<Mutant> standbyMutants() {
    return PlannerMutants.ofStandbys().stream();
  }

  @Tag("mutants")
  @ParameterizedTest
  @MethodSource("standbyMutants")
  void breaksTheStandbyRuleThatItIsAbout(Mutant mutant) {
    kill(mutant, StandbySeed.class, new StandbySeed());
  }

  static Stream<Mutant> backupMutants() {
    return BackupMutants.all().stream();
  }

  @Tag("mutants")
  @ParameterizedTest
  @MethodSource("backupMutants")
  void breaksTheBackupRuleThatItIsAbout(Mutant mutant) {
    kill(mutant, BackupSeed.class, new BackupSeed());
  }

  static Stream<Mutant> grantMutants() {
    return GrantMutants.all().stream();
  }

  @Tag("mutants")
  @ParameterizedTest
  @MethodSource("grantMutants")
  void breaksTheGrantRuleThatItIsAbout(Mutant mutant) {
    kill(mutant, GrantSeed.class, new GrantSeed());
  }

  private static <T extends LongFunction<Map<String, String>>> void kill(
      Mutant mutant, Class<T> type, T intact) {
    LongFunction<Map<String, String>> world = MutantWorld.of(mutant, type, Replacements.class);
    for (long seed = 1; seed <= SEQUENCES; seed++) {
      Map<String, String> seen = world.apply(seed);
      String killer = seen.getOrDefault(PlannerSeed.KILLER, "");
      if (!killer.isEmpty()) {
        assertThat(mutant.killers()).as(seen.get(PlannerSeed.TEXT)).contains(killer);
        assertThat(intact.apply(seed)).as("where nothing is broken").isEmpty();
        System.out.printf("| %s | `%s` | %,d |%n", mutant.name(), killer, seed);
        return;
      }
    }
    throw new AssertionError("survived %,d sequences: %s".formatted(SEQUENCES, mutant.name()));
  }
}
