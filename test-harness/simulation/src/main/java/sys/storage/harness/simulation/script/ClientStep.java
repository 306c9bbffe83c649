package sys.storage.harness.simulation.script;

/**
 * The actions of clients. A client has a session and runs one operation at a time. Its requests
 * reach the member directly, without passing through the simulated network.
 */
public sealed interface ClientStep extends Step {

  /**
   * @param key from 0 to 7
   */
  record Write(String client, int key, long value, String node) implements ClientStep {}

  /**
   * @param key from 0 to 7
   * @param lease whether the leader's lease is enough
   */
  record Read(String client, int key, boolean lease, String node) implements ClientStep {}

  /** Repeats the client's last operation. A write keeps its sequence number. */
  record Retry(String client, String node) implements ClientStep {}

  /** Starts the background clients. */
  record StartClients() implements ClientStep {}

  /** The background clients finish their current operations and start no new ones. */
  record StopClients() implements ClientStep {}
}
