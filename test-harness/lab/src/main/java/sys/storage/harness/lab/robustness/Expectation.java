package sys.storage.harness.lab.robustness;

import java.util.Optional;

/** What a run must show. A control must be refused, and the reason must be its own defect. */
enum Expectation {
  /** All three validations ran and passed, on enough traffic. */
  ACCEPTED("accepted"),
  /** Two majorities committed, and the history is therefore not linearizable. */
  NOT_LINEARIZABLE("refused, as it must be"),
  /** A watch lacks an event, and nothing else is wrong. */
  EVENT_MISSING("refused, as it must be");

  /** A validation of nothing succeeds too, so each one needs at least this much input. */
  static final long LEAST_INPUT = 20;

  private final String fulfilled;

  Expectation(String fulfilled) {
    this.fulfilled = fulfilled;
  }

  /** Returns the words for a run that meets this expectation. */
  String fulfilled() {
    return fulfilled;
  }

  /** Returns why an outcome does not meet this expectation, or empty if it does. */
  Optional<String> objection(Outcome outcome) {
    Verdict verdict = outcome.verdict();
    return switch (this) {
      case ACCEPTED ->
          besidesWatches(outcome)
              .or(() -> unless(verdict.watch().passed(), "the watch validation did not succeed"));
      case NOT_LINEARIZABLE ->
          unless(
                  verdict.linearization().failedWith("illegal"),
                  "the judge did not find the history illegal")
              .or(() -> unless(outcome.fork().isPresent(), "the members' logs did not fork"));
      case EVENT_MISSING ->
          besidesWatches(outcome)
              .or(() -> unless(missesEvent(verdict), "the judge did not find the missing event"));
    };
  }

  /** etcd reports Resumable if the missing event would be the first one of a watch. */
  private static boolean missesEvent(Verdict verdict) {
    return verdict.watch().failedWith("broke Reliable")
        || verdict.watch().failedWith("broke Resumable");
  }

  private static Optional<String> besidesWatches(Outcome outcome) {
    Verdict verdict = outcome.verdict();
    Verdict.Counts counts = verdict.counts();
    return unless(verdict.linearization().passed(), "the history was not shown to be linearizable")
        .or(() ->
            unless(verdict.serializable().passed(), "the serializable validation did not succeed"))
        .or(outcome::fork)
        .or(outcome::disorder)
        .or(() ->
            unless(
                counts.persistedRequests() >= LEAST_INPUT
                    && counts.readsAtRevision() >= LEAST_INPUT
                    && counts.events() >= LEAST_INPUT,
                "there was too little traffic to prove anything"));
  }

  private static Optional<String> unless(boolean holds, String objection) {
    return holds ? Optional.empty() : Optional.of(objection);
  }
}
