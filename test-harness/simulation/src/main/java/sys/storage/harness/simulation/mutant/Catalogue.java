package sys.storage.harness.simulation.mutant;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import sys.storage.harness.mutation.Mutant;

/** All mutants. Each breaks a rule whose violation some check must detect. */
public final class Catalogue {

  /** Mutants that do harm only in situations that a few hundred seeds miss but scenarios reach. */
  private static final Set<String> UNREACHED =
      Set.of(
          "nobody learns a higher term from an answer",
          "whom an uncommitted configuration leaves out does not campaign",
          "a joint configuration whose voters do not answer",
          "the lease takes no account of the drift of clocks",
          "a command is declared lost when its index is reused");

  private Catalogue() {}

  /** The mutants that random seeds must detect. */
  public static List<Mutant> all() {
    return made().filter(mutant -> !UNREACHED.contains(mutant.name())).toList();
  }

  /** The mutants that are known to survive random seeds. */
  public static List<Mutant> open() {
    return made().filter(mutant -> UNREACHED.contains(mutant.name())).toList();
  }

  static Simulation simulationOf(Mutant mutant) {
    if (StateMutants.all().contains(mutant)) {
      return Simulation.STATE;
    }
    if (WatchMutants.all().contains(mutant)) {
      return Simulation.WATCHES;
    }
    if (EtcdMoveMutants.all().contains(mutant)) {
      return Simulation.ETCD_MOVES;
    }
    return StandbyMutants.all().contains(mutant) || BackupMutants.all().contains(mutant)
        ? Simulation.STANDBYS
        : Simulation.CLUSTER;
  }

  private static Stream<Mutant> made() {
    return Stream.of(
            ElectionMutants.all(),
            ReplicationMutants.all(),
            DurabilityMutants.all(),
            MembershipMutants.all(),
            ReadMutants.all(),
            LeaseMutants.all(),
            StoreMutants.all(),
            StateMutants.all(),
            WatchMutants.all(),
            StandbyMutants.all(),
            EtcdMoveMutants.all(),
            BackupMutants.all(),
            OperatorMutants.all())
        .flatMap(List::stream);
  }
}
