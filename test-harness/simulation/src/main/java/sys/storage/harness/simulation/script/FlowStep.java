package sys.storage.harness.simulation.script;

import java.time.Duration;

/** Steps that advance time or check facts. */
public sealed interface FlowStep extends Step {

  record Run(Duration length) implements FlowStep {}

  /**
   * Advances time to a given moment and then takes a step.
   *
   * @param time the time since the start of the scenario
   */
  record At(Duration time, Step step) implements FlowStep {}

  /** Advances time until the fact holds. Fails if the fact does not hold within the bound. */
  record Until(Fact fact, Duration within) implements FlowStep {}

  /** The fact must hold now. */
  record Expect(Fact fact) implements FlowStep {}

  /**
   * Advances time, and fails if any member exceeds the currently highest term.
   *
   * @param length how far to advance time
   */
  record StayCalm(Duration length) implements FlowStep {}

  /**
   * Ends all faults. Repairs the network and the disks, resumes paused processes and starts stopped
   * ones. If the scenario has an operator, exactly one operator process runs afterwards.
   */
  record Calm() implements FlowStep {}
}
