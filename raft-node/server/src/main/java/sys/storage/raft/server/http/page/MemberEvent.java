package sys.storage.raft.server.http.page;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import sys.storage.raft.client.admin.NodeStatus;

/**
 * The report that a member sends when its state has changed.
 *
 * @param log the member's last durable entries
 * @param notices descriptions of what has happened; empty if, for example, only the log has grown
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MemberEvent(NodeStatus status, List<LogEntrySummary> log, List<String> notices) {

  public MemberEvent {
    log = List.copyOf(log);
    notices = List.copyOf(notices);
  }
}
