package sys.storage.harness.lab.robustness;

import java.io.IOException;
import sys.storage.harness.lab.soak.ScalingUnderFaults;
import sys.storage.harness.testbed.history.HistoryRecorder;

/** An ordinary run: a safe cluster is scaled under the faults that a seed chooses. */
record RandomFaults(long seed) implements Story {

  /** The faults wait for this much traffic, so that the first one meets requests under way. */
  private static final long CALM_REVISIONS = 100;

  @Override
  public String name() {
    return "seed-" + seed;
  }

  @Override
  public String title() {
    return "seed " + seed;
  }

  @Override
  public Traffic traffic() {
    return Traffic.of(seed);
  }

  @Override
  public Expectation expectation() {
    return Expectation.ACCEPTED;
  }

  @Override
  public String play(Stage stage) throws IOException {
    stage.awaitRevision(0, CALM_REVISIONS);
    // Two seeds in three: any two consecutive runs include a transfer, and both kinds of traffic
    // meet one.
    if (seed % 3 == 0) {
      return scale(stage);
    }
    String transfer = LaggingFollower.inject(stage.laboratory(), stage.cluster());
    stage.awaitReady(3);
    return transfer + ", then " + scale(stage);
  }

  private String scale(Stage stage) throws IOException {
    try (var journal = new HistoryRecorder(stage.journal())) {
      return new ScalingUnderFaults(
              stage.laboratory(), stage.cluster(), stage.members(), journal, stage.terminal())
          .run(seed);
    }
  }
}
