package sys.storage.harness.testbed.laboratory;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The command lines of the product's programs. Members and the operator are started through their
 * scripts in {@code bin}, which know the JVM flags and find the latest build.
 *
 * @param projectRoot the directory that contains {@code bin}
 */
public record Programs(Path projectRoot) {

  /** The member image of this release. */
  public static final String NODE_IMAGE = "local/raft-node:latest";

  /** The system property that names a built checkout of an earlier release. */
  public static final String EARLIER_RELEASE = "earlier.release";

  /** The member image of the earlier release, if one is configured. */
  public static final String EARLIER_IMAGE = "local/raft-node:earlier";

  /** The image of a control of the robustness test: its first member drops one watch event. */
  public static final String EVENT_DROPPING_IMAGE = "local/raft-node:drops-an-event";

  private static final String EVENT_DROPPING_MAIN =
      "sys.storage.harness.lab.robustness.EventDroppingMember";

  private static final String CONTROL_PLANE_MAIN = "sys.storage.harness.kubernetes.Main";

  /**
   * Returns the command that starts the embedded control plane.
   *
   * @param data the directory for all files of the control plane
   */
  List<String> controlPlane(Path data) {
    var words =
        new ArrayList<>(
            List.of(
                Path.of(javaHome(), "bin", "java").toString(),
                "-Xmx192m",
                "-XX:MetaspaceSize=128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath(),
                CONTROL_PLANE_MAIN,
                "--data",
                data.toString(),
                "--image",
                image(NODE_IMAGE, node()),
                "--image",
                image(EVENT_DROPPING_IMAGE, eventDroppingNode())));
    String earlier = System.getProperty(EARLIER_RELEASE, "");
    if (!earlier.isEmpty()) {
      words.add("--image");
      words.add(image(EARLIER_IMAGE, node(Path.of(earlier))));
    }
    return words;
  }

  /**
   * Returns the command that starts the operator.
   *
   * @param healthPort the port of the health endpoint on 127.0.0.1
   * @param leaderElection whether the operator acts only while it holds the Lease; needed if
   *     another operator may be running
   */
  List<String> operator(int healthPort, boolean leaderElection) {
    return List.of(
        projectRoot.resolve("bin/raft-operator").toString(),
        "--health-port=" + healthPort,
        "--leader-election=" + leaderElection);
  }

  /** Returns the environment variables that {@link #operator} needs, apart from the kubeconfig. */
  Map<String, String> operatorEnvironment() {
    return Map.of("RAFT_JAVA_HOME", javaHome());
  }

  /** Returns the command that starts a member as a pod. The control plane fills in the braces. */
  public List<String> node() {
    return node(projectRoot);
  }

  private static List<String> node(Path checkout) {
    return List.of(
        "/usr/bin/env",
        "RAFT_JAVA_HOME=" + javaHome(),
        "JAVA_OPTS=-Djdk.net.hosts.file={hosts}", // Resolves cluster names without DNS.
        checkout.resolve("bin/raft-node").toString(),
        "--bind-address={ip}"); // Pods share this machine.
  }

  /** The entry point is part of the test harness, so {@code bin/raft-node} cannot start it. */
  private List<String> eventDroppingNode() {
    return List.of(
        "/usr/bin/env",
        "-u",
        "JDK_JAVA_OPTIONS", // A pod's value names a file that exists only in the real image.
        Path.of(javaHome(), "bin", "java").toString(),
        "@" + projectRoot.resolve("raft-node/server/src/main/image/jvm.options"),
        "-Djdk.net.hosts.file={hosts}",
        "-cp",
        classPath(),
        EVENT_DROPPING_MAIN,
        "--bind-address={ip}");
  }

  private static String image(String name, List<String> command) {
    return name + "=" + command.stream().map(Programs::quoted).collect(Collectors.joining(" "));
  }

  private static String quoted(String word) {
    return "'" + word.replace("'", "'\"'\"'") + "'";
  }

  private static String javaHome() {
    return System.getProperty("java.home");
  }

  private static String classPath() {
    return System.getProperty("java.class.path");
  }
}
