package sys.storage.harness.lab.nodes;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A node that is started, killed and started again on the same directory; of all addresses of the
 * loopback network it has one of its own. One thread; any may close it, and then it stays down.
 */
public final class NodeProcess implements AutoCloseable {

  private static final String NETWORK = "127.0.9.";

  private final int number;
  private final Path root;
  private final Ports ports;
  private final String scheme;
  private final List<String> flags;
  private volatile Optional<Process> process = Optional.empty();
  private boolean closed;

  /** The same on all nodes. */
  record Ports(int client, int etcd, int peer, int admin) {}

  /**
   * @param number its name, and the last part of its address
   * @param root for its directory and its output
   * @param scheme {@code https} if the flags turn TLS on, or else {@code http}
   * @param flags besides those for its name, its addresses and its directory
   */
  NodeProcess(int number, Path root, Ports ports, String scheme, List<String> flags) {
    this.number = number;
    this.root = root;
    this.ports = ports;
    this.scheme = scheme;
    this.flags = List.copyOf(flags);
  }

  static String address(int number) {
    return NETWORK + number;
  }

  public URI api() {
    return at(ports.client());
  }

  public URI etcd() {
    return at(ports.etcd());
  }

  URI admin() {
    return at(ports.admin());
  }

  private URI at(int port) {
    return URI.create(scheme + "://" + address(number) + ":" + port);
  }

  Path output() {
    return root.resolve(number + ".log");
  }

  synchronized void start() throws IOException {
    if (closed) {
      throw new IllegalStateException("node %d is closed".formatted(number));
    }
    var project = Path.of(System.getProperty("project.root", "../.."));
    var command =
        Stream.of(
            project.resolve("bin/raft-node").toString(),
            "--name=" + number,
            "--peer-host=" + NETWORK + "{name}",
            "--bind-address=" + address(number),
            "--data-dir=" + root.resolve(Integer.toString(number)),
            "--client-port=" + ports.client(),
            "--peer-port=" + ports.peer(),
            "--admin-port=" + ports.admin(),
            "--etcd-port=" + ports.etcd(),
            "--log-level=info");
    var builder =
        new ProcessBuilder(Stream.concat(command, flags.stream()).toList())
            .redirectErrorStream(true);
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(output().toFile()));
    builder.environment().keySet().removeIf(name -> name.startsWith("RAFT_"));
    builder.environment().put("RAFT_JAVA_HOME", System.getProperty("java.home"));
    process = Optional.of(builder.start());
  }

  /** Whether it has ended although nobody killed it. */
  boolean hasEnded() {
    return process.filter(Process::isAlive).isEmpty();
  }

  /** SIGKILL; does not wait. */
  void kill() {
    process.ifPresent(Process::destroyForcibly);
  }

  /** SIGSTOP. */
  public void pause() throws IOException, InterruptedException {
    signal("STOP");
  }

  /** SIGCONT. */
  public void resume() throws IOException, InterruptedException {
    signal("CONT");
  }

  private void signal(String name) throws IOException, InterruptedException {
    // The ID of a process that has ended may belong to another one by now.
    if (!hasEnded()) {
      new ProcessBuilder("kill", "-" + name, Long.toString(process.orElseThrow().pid()))
          .start()
          .waitFor();
    }
  }

  CompletableFuture<Process> end() {
    return process.orElseThrow().onExit();
  }

  void awaitEnd() throws InterruptedException {
    if (process.isPresent()) {
      process.get().waitFor();
    }
  }

  @Override
  public String toString() {
    return "node " + number;
  }

  @Override
  public synchronized void close() {
    closed = true;
    kill();
  }
}
