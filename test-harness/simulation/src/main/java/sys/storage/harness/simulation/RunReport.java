package sys.storage.harness.simulation;

import java.util.Map;

/**
 * The result of a run.
 *
 * @param hash a hash of all events
 * @param counts the numbers of elections, operations and similar events, by name
 * @param faults how often each fault was injected
 * @param sometimes how often each rare situation occurred
 * @param evaluations how often each invariant was evaluated
 */
public record RunReport(
    long seed,
    long hash,
    long events,
    long simulatedNanos,
    Map<String, Long> counts,
    Map<String, Long> faults,
    Map<String, Long> sometimes,
    Map<String, Long> evaluations) {}
