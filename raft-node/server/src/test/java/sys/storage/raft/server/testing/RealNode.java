package sys.storage.raft.server.testing;

import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import sys.storage.harness.fixtures.MemberLauncher;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.AdminClient;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.server.TestNode;

/**
 * A node in a process of its own, on a loopback address of its own: all nodes of a test use the
 * same three ports, as pods do.
 */
public final class RealNode implements AutoCloseable {

  private static final Duration START = Duration.ofSeconds(30);

  private final String address;
  private final MemberLauncher ports;
  private final Path output;
  private final Process process;

  private RealNode(String address, MemberLauncher ports, Path output, Process process) {
    this.address = address;
    this.ports = ports;
    this.output = output;
    this.process = process;
  }

  /**
   * @param number its name and the last part of its address
   * @param shell what the shell does before it becomes the node
   */
  public static RealNode start(
      int number, Path root, MemberLauncher ports, String shell, Map<String, String> variables)
      throws IOException {
    String address = "127.0.7." + number;
    Path output = root.resolve(number + ".log");
    var command = new ArrayList<>(List.of("/bin/sh", "-c", shell + " exec \"$@\"", "sh"));
    command.add(
        Path.of(System.getProperty("project.root", "../.."), "bin", "raft-node").toString());
    command.add("--peer-host=127.0.7.{name}");
    String name = Integer.toString(number);
    command.addAll(ports.flags(name, address, root.resolve(name)));
    ProcessBuilder builder = MemberLauncher.process(command, output);
    builder.environment().put("RAFT_HEAP", "96m");
    // Test classes run in parallel on the same addresses, and would compete for port 2379.
    builder.environment().put("RAFT_ETCD_PORT", "0");
    builder.environment().putAll(variables);
    return new RealNode(address, ports, output, builder.start());
  }

  public URI api() {
    return URI.create("http://%s:%d".formatted(address, ports.clientPort()));
  }

  public AdminClient admin() {
    return admin(AdminSecrets.NONE);
  }

  public AdminClient admin(AdminSecrets secrets) {
    return new AdminClient(
        TestNode.HTTP,
        URI.create("http://%s:%d".formatted(address, ports.adminPort())),
        Duration.ofMinutes(2),
        secrets);
  }

  /** Its ports are open before it can end in order, which the last line of its start says. */
  public RealNode awaitListening() {
    await()
        .atMost(START)
        .until(() ->
            !process.isAlive()
                || (output().contains(" listens on ")
                    && admin().status(false) instanceof Answer.Ok<NodeStatus>));
    return this;
  }

  public long pid() {
    return process.pid();
  }

  /** As the kubelet does. */
  public void terminate() {
    process.destroy();
  }

  /** As Ctrl-C does. */
  public void interrupt() throws IOException, InterruptedException {
    new ProcessBuilder("/bin/sh", "-c", "kill -INT " + process.pid()).start().waitFor();
  }

  public void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  public int awaitEnd(Duration limit) {
    await("the end of the node, see " + output).atMost(limit).until(() -> !process.isAlive());
    return process.exitValue();
  }

  public String output() throws IOException {
    return Files.readString(output);
  }

  public static InetAddress address(int number) throws IOException {
    return InetAddress.getByName("127.0.7." + number);
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
