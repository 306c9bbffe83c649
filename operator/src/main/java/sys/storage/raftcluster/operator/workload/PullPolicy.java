package sys.storage.raftcluster.operator.workload;

import java.util.regex.Pattern;

/** Decides whether a Kubernetes node may pull the members' image from a registry. */
final class PullPolicy {

  /**
   * The build and the examples use this name for an image that is loaded into the Kubernetes nodes.
   * A pull would ask the account "local" on Docker Hub, which this project does not control.
   */
  private static final Pattern BUILT_LOCALLY =
      Pattern.compile("(docker\\.io/)?local/raft-node(:[^@]*)?");

  private PullPolicy() {}

  static String of(String image) {
    return BUILT_LOCALLY.matcher(image).matches() ? "Never" : "IfNotPresent";
  }
}
