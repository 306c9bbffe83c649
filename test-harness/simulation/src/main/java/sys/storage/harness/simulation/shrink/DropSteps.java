package sys.storage.harness.simulation.shrink;

import sys.storage.harness.simulation.script.Step;

/** Removes steps, starting with large chunks. */
final class DropSteps implements Shrinker.Pass {

  @Override
  public void run(Attempts attempts) {
    Steps steps = Steps.of(attempts.best());
    var _ = DeltaDebugging.<Step>minimise(steps.body(), body -> attempts.succeed(steps.with(body)));
  }
}
