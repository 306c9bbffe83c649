package sys.storage.harness.lab.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import sys.storage.harness.lab.compare.LargeStores.Kind;
import sys.storage.harness.lab.laboratory.LabHome;
import sys.storage.harness.lab.laboratory.LaboratoryException;
import sys.storage.harness.lab.laboratory.LoopbackCertificate;
import sys.storage.raft.client.tls.TlsMode;

/**
 * Measures new clusters of this project and of etcd, one at a time, under the typical usage of
 * {@link OrdinaryUse} or under {@link ControlPlaneUse}.
 */
public final class NewClusters implements AutoCloseable {

  /** The progress interval is kubeadm's. The other flag makes etcd time its requests. */
  private static final List<String> ETCD_FOR_KUBERNETES =
      List.of("--watch-progress-notify-interval=5s", "--metrics=extensive");

  private final Path node;
  private final Path directory;
  private final Deque<Runnable> stops = new ArrayDeque<>();
  private boolean closed;

  /**
   * Locates etcd, and starts nothing yet.
   *
   * @param projectRoot the directory that contains {@code bin/raft-node}
   * @param directory where data and logs are written
   * @throws LaboratoryException if etcd is wanted and not installed
   */
  public NewClusters(Path projectRoot, Path directory, List<Kind> wanted) {
    String named = System.getenv().getOrDefault("NODE_BIN", "");
    this.node = named.isEmpty() ? projectRoot.resolve("bin/raft-node") : Path.of(named);
    this.directory = directory;
    if (!Files.isRegularFile(node) || !Files.isExecutable(node)) {
      throw new LaboratoryException(
          node + " is not a program: set NODE_BIN to a release's bin/raft-node, or unset it");
    }
    if (wanted.contains(Kind.ETCD)) {
      Rivals.etcd();
    }
  }

  /** Each load gets a cluster of its own, so that no other load has warmed it up. */
  public List<Figure> underLightLoad(Kind kind, boolean quick, Consumer<String> progress)
      throws IOException, InterruptedException {
    var figures = new ArrayList<Figure>();
    try {
      // This load comes first, because it warms up the client before any latency is measured.
      progress.accept("a burst of writes …");
      try (OrdinaryUse use = startOrdinary(kind)) {
        figures.addAll(use.measureFirstWrites());
      }
      progress.accept("a light load, a rest, and more bursts …");
      try (OrdinaryUse use = startOrdinary(kind)) {
        figures.addAll(
            use.measure(Duration.ofSeconds(quick ? 5 : 15), Duration.ofSeconds(quick ? 5 : 35)));
      }
      progress.accept("writes over HTTP …");
      try (OrdinaryUse use = startOrdinary(kind)) {
        figures.addAll(use.measureHttp());
      }
      return figures;
    } finally {
      stop();
    }
  }

  /** Measures a cluster with TLS as the store of a new Kubernetes control plane. */
  public List<Figure> underControlPlane(Kind kind, boolean quick, Consumer<String> progress)
      throws IOException, InterruptedException {
    var certificate = LoopbackCertificate.write(directory.resolve("tls"), TlsMode.REQUIRED);
    try (var metrics = new Metrics(Optional.of(certificate))) {
      EtcdMembers members = start(kind, ETCD_FOR_KUBERNETES, Optional.of(certificate));
      var plane = new RealControlPlane(new LabHome(directory.resolve("kubernetes")), certificate);
      stopLater(plane::close);
      return new ControlPlaneUse(members, metrics, plane, progress).measure(quick);
    } finally {
      stop();
    }
  }

  private OrdinaryUse startOrdinary(Kind kind) throws IOException {
    return new OrdinaryUse(start(kind, List.of(), Optional.empty()));
  }

  /** Replaces the running cluster. */
  private EtcdMembers start(
      Kind kind, List<String> etcdFlags, Optional<LoopbackCertificate> certificate)
      throws IOException {
    stop();
    var home = new LabHome(directory.resolve("new-" + kind));
    HttpStore store =
        switch (kind) {
          case RAFTCLUSTER -> new RaftStore(node, home, certificate);
          case ETCD ->
              new EtcdStore(
                  Stream.concat(Stream.of(Rivals.etcd().toString()), etcdFlags.stream()).toList(),
                  home,
                  certificate);
        };
    stopLater(store::close);
    store.start();
    return store.members();
  }

  private synchronized void stopLater(Runnable stop) {
    if (closed) {
      throw new LaboratoryException("the bench has ended");
    }
    stops.push(stop);
  }

  private synchronized void stop() {
    while (!stops.isEmpty()) {
      stops.pop().run();
    }
  }

  /** Stops the running cluster and its control plane. Thread-safe. */
  @Override
  public synchronized void close() {
    closed = true;
    stop();
  }
}
