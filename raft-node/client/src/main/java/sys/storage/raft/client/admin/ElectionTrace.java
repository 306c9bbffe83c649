package sys.storage.raft.client.admin;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;

/**
 * The response to {@code GET /admin/faults/elections}. It lists, in order, the latest election
 * messages that a member sent, received or dropped because of a fault rule. The list shows which
 * members requested votes, and which granted them.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ElectionTrace(List<Event> events) {

  /**
   * One election message.
   *
   * @param epochMicros the time on the member's wall clock
   * @param granted whether the vote was granted; present only for a response
   * @param lost whether a fault rule on this member dropped the message
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Event(
      long epochMicros,
      FaultRule.Direction direction,
      FaultRule.MessageKind kind,
      String peer,
      long term,
      Optional<Boolean> granted,
      boolean lost) {}
}
