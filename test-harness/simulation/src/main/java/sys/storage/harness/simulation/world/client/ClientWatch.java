package sys.storage.harness.simulation.world.client;

/** Observes clients' requests and answers without affecting them. */
public interface ClientWatch {

  /** An observer that ignores everything. */
  ClientWatch NONE =
      new ClientWatch() {
        @Override
        public void began(String client, String operation) {}

        @Override
        public void answered(String client, String answer) {}
      };

  /**
   * A client begins an operation, and will repeat it until it is answered.
   *
   * @param operation for example {@code put k3=7}
   */
  void began(String client, String operation);

  /** The client's latest operation has been answered. */
  void answered(String client, String answer);
}
