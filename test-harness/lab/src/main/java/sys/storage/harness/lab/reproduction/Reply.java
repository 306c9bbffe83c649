package sys.storage.harness.lab.reproduction;

import java.util.Optional;

/** The response of the one member that a client asked. */
sealed interface Reply {

  /**
   * The write is committed and executed.
   *
   * @param index the index of the write's log entry
   * @param revision the revision that the member assigned to the write
   */
  record Written(long index, long revision) implements Reply {}

  /**
   * The result of a read.
   *
   * @param value empty if the key does not exist
   * @param revision the revision that wrote the value; 0 if the key does not exist
   */
  record Read(Optional<String> value, long revision) implements Reply {}

  /** The request definitely had no effect. */
  record Refused(String why) implements Reply {}

  /** The outcome is unknown. A write may still take effect. */
  record Unknown(String why) implements Reply {}
}
