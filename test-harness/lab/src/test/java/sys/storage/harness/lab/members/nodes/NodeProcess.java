package sys.storage.harness.lab.members.nodes;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import sys.storage.harness.lab.soak.Signals;
import sys.storage.harness.testbed.laboratory.BackgroundProcess;
import sys.storage.harness.testbed.laboratory.LocalMembers;
import sys.storage.raft.client.admin.AdminApi;

/** A member that a test can pause, kill, and start again on the same directory. */
public final class NodeProcess {

  private final Supplier<LocalMembers.Node> launch;
  private volatile LocalMembers.Node current;

  /** Starts the member. */
  NodeProcess(Supplier<LocalMembers.Node> launch) {
    this.launch = launch;
    this.current = launch.get();
  }

  void restart() {
    current = launch.get();
  }

  public URI api() {
    return current.api();
  }

  public URI etcd() {
    return current.etcd();
  }

  AdminApi admin() {
    return current.admin();
  }

  public BackgroundProcess process() {
    return current.process();
  }

  public Duration cpuTime() {
    return process().handle().info().totalCpuDuration().orElseThrow();
  }

  /** Returns the size of a JVM's objects that survive a full collection. */
  public static long liveHeapBytes(BackgroundProcess jvm) throws IOException {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    String pid = Long.toString(jvm.pid());
    try (var histogram =
        new ProcessBuilder(jcmd, pid, "GC.class_histogram").start().inputReader()) {
      String total =
          histogram.lines().filter(line -> line.startsWith("Total")).findFirst().orElseThrow();
      return Long.parseLong(total.substring(total.lastIndexOf(' ') + 1));
    }
  }

  public void pause() throws IOException, InterruptedException {
    signal("STOP");
  }

  public void resume() throws IOException, InterruptedException {
    signal("CONT");
  }

  private void signal(String name) throws IOException, InterruptedException {
    // The ID of a process that has ended may belong to another one by now.
    if (process().alive()) {
      Signals.send(process().pid(), name);
    }
  }

  @Override
  public String toString() {
    return "the member at " + api().getHost();
  }
}
