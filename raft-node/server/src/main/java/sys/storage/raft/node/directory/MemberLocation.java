package sys.storage.raft.node.directory;

import java.util.Optional;

/**
 * Where a member runs: the namespace of its pod. A data directory records the place where it was
 * written, so that a copy restored elsewhere can be distinguished from the original.
 *
 * @param name empty if the place is unknown, as on a machine without Kubernetes. No directory
 *     counts as a copy then
 * @param former the place to assume for data of earlier releases, which recorded none. If empty,
 *     {@code name} is assumed
 */
public record MemberLocation(Optional<String> name, Optional<String> former) {

  public static final MemberLocation UNKNOWN =
      new MemberLocation(Optional.empty(), Optional.empty());

  public static MemberLocation of(String name) {
    return new MemberLocation(Optional.of(name), Optional.empty());
  }

  /**
   * Returns the place that a data directory belongs to.
   *
   * @param recorded the place in the directory's metadata
   */
  Optional<String> home(Optional<String> recorded) {
    return recorded.or(() -> name.flatMap(here -> former.or(() -> name)));
  }

  /** Returns whether data that belongs to {@code home} is a copy from another place. */
  boolean isAway(Optional<String> home) {
    return name.isPresent() && home.isPresent() && !home.equals(name);
  }
}
