package sys.storage.harness.bench.compare;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import sys.storage.harness.bench.compare.StoreStarter.Kind;

/** Measures new clusters of this project and of etcd, one at a time. */
public record NewClusters(StoreStarter stores) {

  private static final int LIFETIME_ROUNDS = 6;

  /** The progress interval is kubeadm's. The other flag makes etcd time its requests. */
  private static final List<String> ETCD_FOR_KUBERNETES =
      List.of("--watch-progress-notify-interval=5s", "--metrics=extensive");

  /** A failover lasts about one election timeout, so both stores need the same one. */
  private static final List<String> TIMEOUT_OF_ETCD = List.of("--election-timeout-millis=1000");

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
      stores.stopAll();
    }
  }

  /** Measures etcd's workloads from a cluster's first request on, then a light load and a rest. */
  public List<Figure> overLifetime(Kind kind, boolean quick, Consumer<String> progress)
      throws IOException, InterruptedException {
    try (var _ = stores.begin()) {
      LoadedStore store = LoadedStore.start(stores, kind);
      EtcdMembers members = store.members();
      var figures = new ArrayList<Figure>();
      int rounds = quick ? 1 : LIFETIME_ROUNDS;
      for (int round = 1; round <= rounds; round++) {
        progress.accept("round %d of %d …".formatted(round, rounds));
        long before = members.processorNanos();
        for (Workload workload : Workload.ROUND) {
          double micros = store.measure(workload);
          if (round == rounds) {
            figures.add(
                new Figure(
                    store.name(), "last round, CPU time of one " + workload.name(), "µs", micros));
          }
        }
        figures.add(
            new Figure(
                store.name(),
                "round %d, CPU time".formatted(round),
                "s",
                (members.processorNanos() - before) / 1e9));
      }
      progress.accept("a light load, and a rest …");
      try (var use = new OrdinaryUse(members)) {
        figures.addAll(use.measureAfterLoad(Duration.ofSeconds(quick ? 5 : 20)));
      }
      return figures;
    }
  }

  public List<Figure> throughChanges(Kind kind) throws IOException, InterruptedException {
    try (var _ = stores.begin();
        var pauses =
            new WritePauses(
                stores.start(
                    kind, kind == Kind.ETCD ? List.of() : TIMEOUT_OF_ETCD, Optional.empty()))) {
      return pauses.measure();
    }
  }

  /** Measures a cluster with TLS as the store of a new Kubernetes control plane. */
  public List<Figure> underControlPlane(
      Kind kind, boolean quick, int minutes, Consumer<String> progress)
      throws IOException, InterruptedException {
    var certificate = stores.newCertificate();
    try (var metrics = new Metrics(Optional.of(certificate))) {
      EtcdMembers members =
          stores
              .start(
                  kind,
                  kind == Kind.ETCD ? ETCD_FOR_KUBERNETES : List.of(),
                  Optional.of(certificate))
              .members();
      var plane = new RealControlPlane(stores.home("kubernetes"), certificate);
      stores.stopLater(plane::close);
      return new ControlPlaneUse(members, metrics, plane, progress).measure(quick, minutes);
    } finally {
      stores.stopAll();
    }
  }

  private OrdinaryUse startOrdinary(Kind kind) throws IOException {
    stores.stopAll();
    return new OrdinaryUse(stores.start(kind, List.of(), Optional.empty()).members());
  }
}
