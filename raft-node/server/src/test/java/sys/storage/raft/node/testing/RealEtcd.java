package sys.storage.raft.node.testing;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import sys.storage.harness.patience.FreePorts;

/** A member of an etcd cluster: the program that {@code -Detcd.bin} names. */
public record RealEtcd(Process process, String address) implements AutoCloseable {

  public static Path program() {
    return Path.of(Objects.requireNonNull(System.getProperty("etcd.bin"), "-Detcd.bin=FILE"));
  }

  /** Where etcd 3.6 and 3.7 differ, this store follows 3.7: the server's README lists the cases. */
  public static boolean isRelease36() throws IOException {
    return !isBefore("3.6.0") && isBefore("3.7.0");
  }

  /** Whether the program is older than a release such as 3.5.36. */
  public static boolean isBefore(String release) throws IOException {
    Process version = new ProcessBuilder(program().toString(), "--version").start();
    try (var lines = version.inputReader()) {
      String own = lines.lines().findFirst().orElseThrow().replace("etcd Version: ", "");
      return ModuleDescriptor.Version.parse(own).compareTo(ModuleDescriptor.Version.parse(release))
          < 0;
    }
  }

  public static RealEtcd start(Path directory) throws IOException {
    return start(directory, "default", FreePorts.next(), Map.of("default", FreePorts.next()));
  }

  /**
   * Starts a member of a cluster, with the data of its earlier runs.
   *
   * @param peers the peer port of each member
   */
  public static RealEtcd start(
      Path directory, String name, int clientPort, Map<String, Integer> peers) throws IOException {
    String address = "127.0.0.1:" + clientPort;
    String peer = "http://127.0.0.1:" + peers.get(name);
    String cluster =
        peers.entrySet().stream()
            .map(it -> it.getKey() + "=http://127.0.0.1:" + it.getValue())
            .collect(Collectors.joining(","));
    Process process =
        new ProcessBuilder(
                program().toString(),
                "--name=" + name,
                "--data-dir=" + directory.resolve("etcd-" + name),
                "--listen-client-urls=http://" + address,
                "--advertise-client-urls=http://" + address,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=" + cluster,
                "--unsafe-no-fsync")
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("etcd-" + name + ".log").toFile())
            .start();
    return new RealEtcd(process, address);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
