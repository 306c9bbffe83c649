package sys.storage.raft.client.admin;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Optional;

/**
 * The active fault rules of a member, and its message counts. The calls that list, inject or remove
 * faults return this report, and so does the probe of a peer.
 *
 * @param peers every peer that the member has sent to or received from since it started
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record FaultReport(List<Rule> rules, List<Peer> peers) {

  /**
   * An active rule.
   *
   * @param hits the number of messages or fsyncs that the rule has affected so far
   * @param remainingMillis the time until the rule expires
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Rule(String token, FaultRule rule, long hits, long remainingMillis) {}

  /**
   * The message counts for one peer.
   *
   * @param sent the number of messages handed to the network
   * @param heard the number of messages received and not dropped by a rule
   * @param probesHeard how many of the received messages were probes
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Peer(String name, long sent, long heard, long probesHeard) {}

  /** Returns the message counts for a peer, or empty if no message was ever exchanged with it. */
  public Optional<Peer> peer(String name) {
    return peers.stream().filter(peer -> peer.name().equals(name)).findFirst();
  }

  /** Returns the rules that were injected with a token. */
  public List<Rule> rules(String token) {
    return rules.stream().filter(rule -> rule.token().equals(token)).toList();
  }
}
