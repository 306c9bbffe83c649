package sys.storage.raft.server.http.page;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame;
import sys.storage.raft.server.http.Viewer;

/**
 * The state of a cluster at one moment, as one member sees it.
 *
 * @param atNanos the time since 1970
 * @param self the name of the observing member
 * @param members the last reported state of each member, by name
 * @param silent the names of the members that do not respond
 * @param notices descriptions of the events since the previous state
 */
public record ClusterObservation(
    long atNanos,
    String self,
    Map<String, MemberObservation> members,
    Set<String> silent,
    List<String> notices) {

  public ClusterObservation {
    members = Map.copyOf(members);
    silent = Set.copyOf(silent);
    notices = List.copyOf(notices);
  }

  /**
   * The data that the web page displays.
   *
   * @param self the name of the member that serves the page
   * @param mode that member's safety mode
   * @param names the name of each member, by its number in {@code frame}
   * @param keysHidden whether any keys are hidden because the viewer may not read them
   */
  public record Shown(
      String self,
      String mode,
      Map<Integer, String> names,
      Viewer viewer,
      boolean keysHidden,
      List<String> notices,
      ClusterDisplayFrame frame) {}

  /**
   * Returns the data for the web page, without the keys and values that the viewer may not read.
   *
   * @param mayRead see {@link KeyScopedEntrySummary#shown}
   */
  public Shown shown(Viewer viewer, Predicate<Optional<ByteString>> mayRead) {
    return new ClusterFrameBuilder(this, mayRead).shown(viewer);
  }
}
