package sys.storage.raft.server.process;

/** Lets the tests of other packages hold a member in the middle of its departure. */
public final class Departures {

  private Departures() {}

  /** Takes only the first step of a departure, after which the member still serves. */
  public static void announce(NodeProcess process) {
    process.departure().announce();
  }
}
