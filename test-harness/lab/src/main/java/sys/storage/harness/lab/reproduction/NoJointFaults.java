package sys.storage.harness.lab.reproduction;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.SafetyMode;

/** The faults of bug 2 without its writes, for a caller that brings its own clients. */
public final class NoJointFaults {

  private NoJointFaults() {}

  /**
   * Scales three ready members to five, and partitions {0,1} from {2,3,4} before 0 and 1 learn of
   * the new voters. The partition stays. No client may write meanwhile, because the steps verify
   * the length of each log.
   *
   * @param journal the file that receives the time of the partition
   * @param told receives each line of progress immediately
   * @throws StepFailed if a step does not have its effect
   */
  public static void split(
      Laboratory laboratory, Cluster cluster, Path journal, Consumer<String> told)
      throws IOException {
    RaftCluster resource = cluster.resource().orElseThrow();
    try (var scene = new LiveScene(laboratory, cluster, resource);
        var timeline = new Timeline(journal, told)) {
      NoJoint.split(
          new Script(scene, timeline, Script.PATIENCE, Optional.empty()),
          resource.getSpec().safetyMode() != SafetyMode.SAFE);
    } catch (NotReproduced e) {
      throw new StepFailed(e.reason());
    }
  }
}
