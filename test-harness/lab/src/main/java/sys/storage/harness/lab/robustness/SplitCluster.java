package sys.storage.harness.lab.robustness;

import java.io.IOException;
import sys.storage.harness.lab.reproduction.NoJointFaults;
import sys.storage.harness.testbed.fault.Network;

/**
 * A control with the faults of bug 2. Without joint consensus, both sides of the partition commit
 * and the judge must refuse the run. In safe mode it must accept the run, which shows that the mode
 * is the reason for the refusal.
 */
record SplitCluster(boolean unsafe) implements Story {

  /** The revisions that each side with a majority commits during the partition. */
  private static final long REVISIONS = 200;

  @Override
  public String name() {
    return unsafe ? "bug2-unsafe" : "bug2-safe";
  }

  @Override
  public String title() {
    return "control: the faults of bug 2 with safetyMode " + safetyMode();
  }

  @Override
  public Traffic traffic() {
    return Traffic.ETCD;
  }

  @Override
  public Expectation expectation() {
    return unsafe ? Expectation.NOT_LINEARIZABLE : Expectation.ACCEPTED;
  }

  @Override
  public String safetyMode() {
    return unsafe ? "unsafe-no-joint" : "safe";
  }

  /** Snapshots must not bring a member the entries that the faults of bug 2 keep from it. */
  @Override
  public String snapshotInterval() {
    return "1h";
  }

  @Override
  public void prepare(Stage stage) throws IOException {
    NoJointFaults.split(
        stage.laboratory(), stage.cluster(), stage.journal(), stage.terminal()::line);
  }

  @Override
  public String play(Stage stage) {
    stage.awaitRevision(0, REVISIONS);
    if (unsafe) {
      stage.awaitRevision(2, REVISIONS);
    }
    new Network(stage.members()).heal();
    if (!unsafe) {
      stage.awaitReady(5);
    }
    return "dropped entries and the partition {0,1} | {2,3,4} while scaling 3 -> 5";
  }
}
