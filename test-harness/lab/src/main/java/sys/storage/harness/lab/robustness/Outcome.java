package sys.storage.harness.lab.robustness;

import java.util.Optional;

/**
 * What a run has shown.
 *
 * @param faults the faults that took effect, in words
 * @param fork describes two members that committed different logs, if there were any
 * @param disorder why the traffic did not end in order, if so: the last write or its event is
 *     missing
 */
record Outcome(String faults, Verdict verdict, Optional<String> fork, Optional<String> disorder) {}
