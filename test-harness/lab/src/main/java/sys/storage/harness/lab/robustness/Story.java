package sys.storage.harness.lab.robustness;

import java.io.IOException;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.laboratory.Programs;

/** What happens to a cluster of three members in one run, and what the judge must say about it. */
interface Story {

  /** Returns the name of the cluster and of the run's directory. */
  String name();

  String title();

  Traffic traffic();

  Expectation expectation();

  default String image() {
    return Programs.NODE_IMAGE;
  }

  default String safetyMode() {
    return "safe";
  }

  /** Short by default, so that a killed member restarts from a snapshot. */
  default String snapshotInterval() {
    return "5s";
  }

  /** Runs before the traffic begins. */
  default void prepare(Stage stage) throws IOException {}

  /** Runs while the traffic runs, and returns the faults that took effect, in words. */
  String play(Stage stage) throws IOException;

  /** Returns the manifest of the cluster. */
  default String manifest() {
    return Laboratory.definitionBeside(Story.class)
        .replace("@NAME@", name())
        .replace("@IMAGE@", image())
        .replace("@MODE@", safetyMode())
        .replace("@SNAPSHOTS@", snapshotInterval());
  }
}
