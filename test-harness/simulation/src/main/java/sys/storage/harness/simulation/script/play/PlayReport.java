package sys.storage.harness.simulation.script.play;

import java.time.Duration;

/**
 * The result of a scenario that passed.
 *
 * @param hash a hash of all events
 * @param events the number of events
 * @param simulated how long the scenario took in virtual time
 */
public record PlayReport(long hash, long events, Duration simulated) {}
