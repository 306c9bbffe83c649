package sys.storage.harness.bench.compare;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.harness.testbed.laboratory.LabHome;
import sys.storage.harness.testbed.laboratory.LaboratoryException;
import sys.storage.harness.testbed.laboratory.LoopbackCertificate;
import sys.storage.raft.client.tls.TlsMode;

/**
 * Starts the clusters of the benchmarks, and stops them. Thread-safe, because Ctrl-C closes it from
 * another thread.
 */
public final class StoreStarter implements AutoCloseable {
  private static final long LARGE_ETCD_QUOTA_BYTES = 32L << 30;

  /** A store that can be measured. */
  public enum Kind {
    RAFTCLUSTER,
    ETCD;

    /** Returns the name on the command line. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  final Path projectRoot;

  /** Where data and logs are written. */
  final Path directory;

  private final Deque<Runnable> stops = new ArrayDeque<>();
  private boolean closed;

  public StoreStarter(Path projectRoot, Path directory) {
    this.projectRoot = projectRoot;
    this.directory = directory;
  }

  /**
   * Returns the program of a store, or throws a {@link LaboratoryException} that says how to get
   * it.
   */
  public Path programOf(Kind kind) {
    if (kind == Kind.ETCD) {
      return program("ETCD_BIN", "etcd")
          .orElseThrow(() ->
              new LaboratoryException(
                  "there is no etcd to compare with: install it (Debian: etcd-server), or set ETCD_BIN to its program"));
    }
    String named = System.getenv().getOrDefault("NODE_BIN", "");
    Path node = named.isEmpty() ? projectRoot.resolve("bin/raft-node") : Path.of(named);
    if (!Files.isRegularFile(node) || !Files.isExecutable(node)) {
      throw new LaboratoryException(
          node + " is not a program: set NODE_BIN to a release's bin/raft-node, or unset it");
    }
    return node;
  }

  static Optional<Path> program(String variable, String name) {
    String named = System.getenv().getOrDefault(variable, "");
    Stream<Path> places =
        named.isEmpty()
            ? Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> Path.of(directory, name))
            : Stream.of(Path.of(named));
    return places.filter(Files::isExecutable).findFirst();
  }

  /** Starts a cluster beside those that are running. */
  HttpStore start(Kind kind, List<String> flags, Optional<LoopbackCertificate> certificate)
      throws IOException {
    return launch(
        kind,
        Stream.concat(Stream.of(programOf(kind).toString()), flags.stream()).toList(),
        certificate,
        HttpStore.MEMBERS);
  }

  /** Replaces the running clusters with one that has room for a large data set. */
  public HttpStore startLarge(Kind kind, int megabytes, int members) throws IOException {
    stopAll();
    String program = programOf(kind).toString();
    String memory = "RAFT_DIRECT_MEMORY=" + (megabytes * 3 / 2 + 512) + "m";
    List<String> command =
        kind == Kind.ETCD
            ? List.of(program, "--quota-backend-bytes=" + LARGE_ETCD_QUOTA_BYTES)
            : List.of("env", "RAFT_HEAP=1g", memory, program);
    return launch(kind, command, Optional.empty(), members);
  }

  private HttpStore launch(
      Kind kind, List<String> command, Optional<LoopbackCertificate> certificate, int members)
      throws IOException {
    LabHome home = home(kind.toString());
    HttpStore store =
        kind == Kind.ETCD
            ? new EtcdStore(command, home, certificate)
            : new RaftStore(command, home, certificate);
    stopLater(store::close);
    store.start(members);
    return store;
  }

  LabHome home(String name) {
    return new LabHome(directory.resolve(name));
  }

  LoopbackCertificate newCertificate() throws IOException {
    return LoopbackCertificate.write(directory.resolve("tls"), TlsMode.REQUIRED);
  }

  synchronized void stopLater(Runnable stop) {
    if (closed) {
      throw new LaboratoryException("the bench has ended");
    }
    stops.push(stop);
  }

  /** The clusters of one benchmark, which end when this is closed. */
  public interface Running extends AutoCloseable {
    @Override
    void close();
  }

  /** Begins a benchmark without the clusters of an earlier one. */
  public Running begin() {
    stopAll();
    return this::stopAll;
  }

  /** Stops all that was started, the latest first. */
  synchronized void stopAll() {
    while (!stops.isEmpty()) {
      stops.pop().run();
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    stopAll();
  }
}
