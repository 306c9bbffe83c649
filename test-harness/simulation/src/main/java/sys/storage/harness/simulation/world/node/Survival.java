package sys.storage.harness.simulation.world.node;

/** How much of the data that was written but not fsynced survives a power loss. */
public enum Survival {
  /** A random part survives. */
  SOME,
  /** Nothing survives, including the write in progress. */
  NOTHING,
  /** Everything survives, and the write in progress reaches the disk in full. */
  EVERYTHING
}
