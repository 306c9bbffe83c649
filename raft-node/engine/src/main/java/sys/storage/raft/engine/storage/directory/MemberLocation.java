package sys.storage.raft.engine.storage.directory;

import java.util.Optional;

/**
 * Where a member runs: the namespace of its pod, also called its place. A data directory records
 * the location where it was written, so that a copy that is restored in another namespace can be
 * distinguished from the original.
 *
 * @param name the namespace; empty if it is unknown, as on a machine without Kubernetes. In that
 *     case, no directory is treated as a copy
 * @param former the location to assume for a directory that was written by an earlier release,
 *     which did not record one. If empty, {@code name} is assumed
 */
public record MemberLocation(Optional<String> name, Optional<String> former) {

  public static final MemberLocation UNKNOWN =
      new MemberLocation(Optional.empty(), Optional.empty());

  public static MemberLocation of(String name) {
    return new MemberLocation(Optional.of(name), Optional.empty());
  }

  /**
   * Returns the location that a data directory belongs to.
   *
   * @param recorded the location in the directory's metadata
   */
  Optional<String> home(Optional<String> recorded) {
    if (recorded.isPresent()) {
      return recorded;
    }
    if (name.isEmpty()) {
      // A member that does not know its own location assumes none for its data.
      return Optional.empty();
    }
    return former.isPresent() ? former : name;
  }

  /** Returns whether data that belongs to {@code home} was copied here from elsewhere. */
  boolean isAway(Optional<String> home) {
    return name.isPresent() && home.isPresent() && !home.equals(name);
  }
}
