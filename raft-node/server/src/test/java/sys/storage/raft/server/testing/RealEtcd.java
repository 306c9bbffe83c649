package sys.storage.raft.server.testing;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import sys.storage.harness.fixtures.EtcdFlags;
import sys.storage.harness.fixtures.MemberLauncher;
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
    return start(
        directory, name, "http://127.0.0.1:" + clientPort, peers, List.of("--unsafe-no-fsync"));
  }

  /** Starts a cluster of one member with further flags. */
  public static RealEtcd start(Path directory, String url, List<String> flags) throws IOException {
    return start(directory, "default", url, Map.of("default", FreePorts.next()), flags);
  }

  private static RealEtcd start(
      Path directory, String name, String url, Map<String, Integer> peers, List<String> flags)
      throws IOException {
    List<String> command =
        EtcdFlags.member(
            name,
            directory.resolve("etcd-" + name),
            Maps.transformValues(peers, port -> "http://127.0.0.1:" + port),
            url);
    command.addFirst(program().toString());
    command.addAll(flags);
    return new RealEtcd(
        MemberLauncher.process(command, directory.resolve("etcd-" + name + ".log")).start(),
        URI.create(url).getAuthority());
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
