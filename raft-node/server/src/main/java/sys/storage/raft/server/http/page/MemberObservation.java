package sys.storage.raft.server.http.page;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import sys.storage.raft.client.admin.NodeStatus;

/**
 * The state of one member at one moment.
 *
 * @param log the member's last entries
 * @param notices descriptions of the events since the previous state
 */
public record MemberObservation(
    NodeStatus status, List<KeyScopedEntrySummary> log, List<String> notices) {

  public MemberObservation {
    log = List.copyOf(log);
    notices = List.copyOf(notices);
  }

  /** Converts another member's report. */
  static MemberObservation of(MemberEvent event) {
    return new MemberObservation(
        event.status(),
        event.log().stream()
            .map(line -> new KeyScopedEntrySummary(line, Optional.empty()))
            .toList(),
        event.notices());
  }

  /**
   * Returns the report for a viewer, without the keys and values that the viewer may not read.
   *
   * @param mayRead see {@link KeyScopedEntrySummary#shown}
   */
  public MemberEvent shown(Predicate<Optional<ByteString>> mayRead) {
    return new MemberEvent(
        status, log.stream().map(entry -> entry.shown(mayRead)).toList(), notices);
  }

  /** Returns whether a leader has heard from a peer lately, whatever its election timeout is. */
  static boolean isHeard(NodeStatus.Peer peer) {
    return peer.active() && peer.millisSinceContact() < ClusterStateAggregator.SILENT_MILLIS;
  }

  /** Returns whether the two states differ in anything that the web page displays. */
  boolean differs(MemberObservation other) {
    return !shownFacts().equals(other.shownFacts());
  }

  private List<Object> shownFacts() {
    return List.of(
        log,
        status.member(),
        status.role(),
        status.term(),
        status.leader(),
        status.configuration(),
        status.commitIndex(),
        status.lastIndex(),
        status.peers().stream()
            .map(peer -> List.of(peer.member(), peer.active(), isHeard(peer)))
            .toList());
  }
}
