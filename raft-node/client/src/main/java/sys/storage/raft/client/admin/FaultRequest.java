package sys.storage.raft.client.admin;

import java.util.List;
import java.util.UUID;
import sys.storage.raft.client.Member;

/** The request bodies of the fault injection calls. A member rejects unknown fields. */
public sealed interface FaultRequest {

  /**
   * Activates rules. They replace all earlier rules with the same token.
   *
   * @param token 1 to 64 letters, digits, {@code .}, {@code _} and {@code -}
   * @param ttlMillis the time after which the rules expire, 1 to 3600000
   * @param rules at least one rule; a member holds at most 256
   */
  record Inject(String token, long ttlMillis, List<FaultRule> rules) implements FaultRequest {
    public Inject {
      rules = List.copyOf(rules);
    }
  }

  /**
   * Sends one probe message to a peer, over the same path as all other messages. The peer only
   * counts the probe. If the peer's count does not increase, the link is cut.
   */
  record Probe(UUID clusterId, Member peer) implements FaultRequest {}
}
