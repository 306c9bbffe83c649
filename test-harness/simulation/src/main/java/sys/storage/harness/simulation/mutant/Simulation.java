package sys.storage.harness.simulation.mutant;

/** The simulations that a seed can play. A mutant runs only in the one that checks its rule. */
enum Simulation {
  CLUSTER,
  STATE,
  WATCHES,
  STANDBYS,
  ETCD_MOVES
}
