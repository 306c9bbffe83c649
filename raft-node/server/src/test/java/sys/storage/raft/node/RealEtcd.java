package sys.storage.raft.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;

/** A member of an etcd cluster of its own: the program that {@code -Detcd.bin} names. */
record RealEtcd(Process process, String address) implements AutoCloseable {

  static Path program() {
    return Path.of(Objects.requireNonNull(System.getProperty("etcd.bin"), "-Detcd.bin=FILE"));
  }

  /** Where etcd 3.6 and 3.7 differ, this store follows 3.7: docs/etcd-api.md lists the cases. */
  static boolean isRelease36() throws IOException {
    Process version = new ProcessBuilder(program().toString(), "--version").start();
    try (var lines = version.inputReader()) {
      return lines.lines().anyMatch(line -> line.startsWith("etcd Version: 3.6."));
    }
  }

  static RealEtcd start(Path directory) throws IOException {
    int client = FreePorts.next();
    int peer = FreePorts.next();
    String address = "127.0.0.1:" + client;
    Process process =
        new ProcessBuilder(
                program().toString(),
                "--data-dir=" + directory.resolve("etcd"),
                "--listen-client-urls=http://" + address,
                "--advertise-client-urls=http://" + address,
                "--listen-peer-urls=http://127.0.0.1:" + peer,
                "--initial-advertise-peer-urls=http://127.0.0.1:" + peer,
                "--initial-cluster=default=http://127.0.0.1:" + peer,
                "--unsafe-no-fsync")
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("etcd.log").toFile())
            .start();
    return new RealEtcd(process, address);
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
