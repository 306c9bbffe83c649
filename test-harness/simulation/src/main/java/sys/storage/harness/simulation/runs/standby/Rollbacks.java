package sys.storage.harness.simulation.runs.standby;

import sys.storage.harness.simulation.world.choice.Draws;

/**
 * The last phase of a run: the primary runs alone, and its volumes are rolled back while its log is
 * archived. A rollback reuses revisions, so the invariants of standbys do not apply here.
 */
final class Rollbacks {

  private static final int STEPS = 250;
  private static final int MAX_STEP_MILLIS = 300;
  private static final int MOST_LOST_ENTRIES = 25;

  private final World world;
  private final Clients clients;
  private final Backups backups;

  Rollbacks(World world, Clients clients, Backups backups) {
    this.world = world;
    this.clients = clients;
    this.backups = backups;
  }

  void run(Cluster primary) {
    backups.turnTo(primary);
    world.beginFaults();
    for (int i = 0; i < STEPS; i++) {
      step(primary, world.draws());
    }
    world.endFaults();
    backups.settle();
  }

  private void step(Cluster primary, Draws draws) {
    world.pass(draws.between(1, MAX_STEP_MILLIS));
    int what = draws.below(100);
    if (what < 45) {
      backups.event();
    } else if (what < 95) {
      write(primary);
    } else if (what < 96) {
      primary.anyMember().compactLog();
    } else if (what < 98) {
      primary.elect();
      primary.commit();
    } else {
      rollBack(primary, draws);
    }
  }

  private void write(Cluster primary) {
    clients.send(primary);
    primary.commit();
  }

  /** The new history may be longer than the old one before the archiver calls again. */
  private void rollBack(Cluster primary, Draws draws) {
    primary.rollBack(draws.below(MOST_LOST_ENTRIES));
    if (draws.chance(0.5)) {
      backups.restartArchiver();
    }
    for (int left = draws.chance(0.5) ? 0 : draws.below(2 * MOST_LOST_ENTRIES); left > 0; left--) {
      world.pass(draws.between(1, MAX_STEP_MILLIS));
      write(primary);
    }
  }
}
