package sys.storage.harness.simulation.script;

/** The outcome of a request. */
public sealed interface Outcome {

  /** No answer yet. */
  record Waiting() implements Outcome {}

  /** A write was executed. */
  record Acknowledged() implements Outcome {}

  /** A read returned this value. */
  record Answered(long value) implements Outcome {}

  /** An admin call has taken effect. */
  record Done() implements Outcome {}

  /** The write's entry was overwritten, or the member does not know its outcome. */
  record Unknown() implements Outcome {}

  record Refused(Reason reason) implements Outcome {}

  /** The reasons for which the core refuses a request. */
  enum Reason {
    NOT_LEADER,
    LOST_LEADERSHIP,
    OVERLOADED,
    TRANSFERRING,
    CONFIGURATION_MISMATCH,
    STALE_OPERATOR,
    NOT_YET,
    NOT_READY,
    ILLEGAL
  }
}
