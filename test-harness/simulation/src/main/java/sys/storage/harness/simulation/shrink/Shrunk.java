package sys.storage.harness.simulation.shrink;

import sys.storage.harness.simulation.script.Scenario;

/**
 * The result of shrinking a failing run.
 *
 * @param failure how the shrunk scenario fails
 * @param runs how many candidates were run
 * @param complete true if nothing more can be removed, false if the budget was exhausted
 */
public record Shrunk(Scenario scenario, Failure failure, int runs, boolean complete) {}
