package sys.storage.raft.engine.admin.inspection;

import java.time.Instant;

/** A point in a store's past. Revisions have etcd's numbers. */
public sealed interface Moment {
  record Time(Instant time) implements Moment {}

  /** The point just after a revision was written. */
  record Revision(long number) implements Moment {}

  /** Whether a revision that was written at a time comes after this point. */
  default boolean precedes(long revision, Instant written) {
    return switch (this) {
      case Time(Instant time) -> written.isAfter(time);
      case Revision(long number) -> revision > number;
    };
  }

  default String describe(TimeText times) {
    return switch (this) {
      case Time(Instant time) -> times.format(time);
      case Revision(long number) -> "revision " + number;
    };
  }
}
