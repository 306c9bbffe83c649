package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static sys.storage.harness.patience.Eventually.await;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The machine below a local Kubernetes cluster: its components, and the processes and networks of
 * its pods. {@code E2E_MACHINE} names a directory with the commands {@code kube-proc}, {@code
 * kube-partition} and {@code kube-heal}; without it such tests are skipped.
 *
 * <ul>
 *   <li>{@code kube-proc kill kube-apiserver}: kills the API server, which stays down.
 *   <li>{@code kube-proc start kube-apiserver}: starts the API server with its former data.
 *   <li>{@code kube-proc restart kube-controller-manager kube-scheduler kubelet kube-proxy
 *       coredns}: restarts these components, so that they reconnect at once.
 *   <li>{@code kube-partition NAMESPACE/POD -- NAMESPACE/POD}: silently drops every packet between
 *       the two pods.
 *   <li>{@code kube-partition NAMESPACE/POD -- @api}: silently drops every packet between the pod
 *       and the API server.
 *   <li>{@code kube-heal}: ends all partitions.
 * </ul>
 *
 * <p>Each command must exit with 0 within two minutes. The tests also send signals to the processes
 * of pods, which they find by the pod's UID in {@code /proc/PID/cgroup}. The pods must therefore
 * run on the same machine as the tests.
 *
 * <p>{@code E2E_TESTS=NodeFailuresTest,ProductionDayTest make suite NAME=e2e} stops, drains and
 * replaces Kubernetes nodes. These two tests need four workers in three zones, and a storage class
 * {@code node} with local volumes. The default class must offer {@code ReadWriteMany}. {@code
 * E2E_MACHINE} must also have {@code kube-node}, with the actions {@code stop}, {@code start} and
 * {@code delete NAME…}, {@code add NAME ZONE} and {@code run NAME COMMAND…}. The other tests expect
 * a single Kubernetes node.
 */
final class Machine {

  private static final String API_SERVER = "kube-apiserver";

  private final Path tools;

  private Machine(Path tools) {
    this.tools = tools;
  }

  static Machine assumed() {
    Optional<Path> tools = Optional.ofNullable(System.getenv("E2E_MACHINE")).map(Path::of);
    assumeTrue(
        tools.map(directory -> Files.isExecutable(directory.resolve("kube-proc"))).orElse(false),
        "E2E_MACHINE names no tools of the machine: its components are not touched");
    return new Machine(tools.orElseThrow());
  }

  void killApiServer() {
    run("kube-proc", "kill", API_SERVER);
  }

  /**
   * And its clients anew: they would come back to it by themselves, but the oftener it was away the
   * later, and theirs is not the patience that is tested here.
   */
  void startApiServer() {
    run("kube-proc", "start", API_SERVER);
    // The controller manager exits if the API server is not healthy within ten seconds.
    await("the API server is ready")
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofMillis(500))
        .until(() ->
            Commands.attempt(
                        Duration.ofMinutes(1),
                        "kubectl",
                        "get",
                        "--raw=/readyz",
                        "--request-timeout=10s")
                    .exitCode()
                == 0);
    run(
        "kube-proc",
        "restart",
        "kube-controller-manager",
        "kube-scheduler",
        "kubelet",
        "kube-proxy",
        "coredns");
  }

  /** Drops every packet between two pods, silently and until {@link #heal}. */
  void cut(Pod one, Pod other) {
    run("kube-partition", path(one), "--", path(other));
  }

  void cutFromApi(Pod pod) {
    run("kube-partition", path(pod), "--", "@api");
  }

  /** Changes the Kubernetes nodes with {@code kube-node}. */
  void node(String action, List<String> arguments) {
    run("kube-node", Stream.concat(Stream.of(action), arguments.stream()).toArray(String[]::new));
  }

  /** Ends all cuts. */
  void heal() {
    run("kube-heal");
  }

  private static String path(Pod pod) {
    return pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
  }

  /** Stops a pod's processes where they are, as a long pause of the machine does. */
  void freeze(Pod pod) {
    signal("STOP", pod);
  }

  void thaw(Pod pod) {
    signal("CONT", pod);
  }

  /** Returns an action that sends SIGKILL at once, because the processes are found in advance. */
  Runnable prepareKill(Pod pod) {
    List<ProcessHandle> found =
        processes(pod).stream().flatMap(pid -> ProcessHandle.of(pid).stream()).toList();
    return () -> found.forEach(ProcessHandle::destroyForcibly);
  }

  private static void signal(String name, Pod pod) {
    processes(pod).forEach(pid -> Commands.run("kill", "-" + name, pid.toString()));
  }

  private static List<Long> processes(Pod pod) {
    List<Long> processes = processes(pod.getMetadata().getUid());
    assertThat(processes).as("processes of %s", pod.getMetadata().getName()).isNotEmpty();
    return processes;
  }

  /** Those in the pod's control group, but for the one that only holds its network. */
  private static List<Long> processes(String podUid) {
    String underscored = podUid.replace('-', '_');
    return ProcessHandle.allProcesses()
        .filter(process -> !command(process).endsWith("pause"))
        .map(ProcessHandle::pid)
        .filter(pid -> {
          String group = controlGroup(pid);
          return group.contains(podUid) || group.contains(underscored);
        })
        .toList();
  }

  private static String command(ProcessHandle process) {
    return process.info().command().orElse("");
  }

  private static String controlGroup(long pid) {
    try {
      return Files.readString(Path.of("/proc", Long.toString(pid), "cgroup"));
    } catch (IOException e) {
      return ""; // It has ended.
    }
  }

  private void run(String tool, String... arguments) {
    Commands.run(Stream.concat(Stream.of(tool(tool)), Stream.of(arguments)).toArray(String[]::new));
  }

  private String tool(String name) {
    return tools.resolve(name).toString();
  }
}
