package sys.storage.harness.bench;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import sys.storage.harness.bench.BenchOptions.Part;
import sys.storage.harness.bench.compare.NewClusters;
import sys.storage.harness.bench.compare.RealControlPlane;
import sys.storage.harness.bench.compare.Rivals;
import sys.storage.harness.bench.compare.StoreStarter;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.laboratory.LaboratoryException;
import sys.storage.harness.testbed.terminal.Ink;
import sys.storage.harness.testbed.terminal.Terminal;

/** Runs the selected benchmarks one after another, on newly created clusters of three members. */
public final class Bench {

  static final String NAMESPACE = "default";
  static final String NAME = "demo";
  static final Duration READY_WITHIN = Duration.ofMinutes(2);

  private static final List<Part> SIDE_BY_SIDE =
      List.of(Part.ORDINARY, Part.LIFETIME, Part.PAUSES, Part.CONTROL_PLANE);

  private final Laboratory laboratory;
  private final Path projectRoot;
  private final Terminal terminal;
  private final BenchOptions options;
  private final StoreStarter stores;
  private final OwnClusters ownClusters;

  /**
   * Prepares the benchmarks.
   *
   * @param projectRoot where the programs are; the result files state its Git revision
   * @throws LaboratoryException if a program that a comparison needs is not installed
   */
  public Bench(Laboratory laboratory, Path projectRoot, Terminal terminal, BenchOptions options)
      throws IOException {
    this.laboratory = laboratory;
    this.terminal = terminal;
    this.options = options;
    this.projectRoot = projectRoot;
    this.ownClusters = new OwnClusters(laboratory, options.resource());
    this.stores = new StoreStarter(projectRoot, laboratory.home().directory().resolve("compare"));
    options.parts().forEach(this::requirePrograms);
  }

  /** Reports a missing program before anything has been measured. */
  private void requirePrograms(Part part) {
    if (part == Part.CONTROL_PLANE) {
      RealControlPlane.requirePrograms();
    }
    if (SIDE_BY_SIDE.contains(part) || part == Part.LARGE) {
      options.stores().forEach(stores::programOf);
    }
    if (part == Part.FEATURES || part == Part.COMPARE) {
      stores.programOf(StoreStarter.Kind.ETCD);
    }
    if (part == Part.COMPARE) {
      Rivals.h2load();
    }
  }

  /**
   * Runs the benchmarks, and saves each result as soon as it is measured.
   *
   * @throws StepFailed if a step of a measurement does not complete
   */
  public void run() throws IOException, InterruptedException {
    var environment = Environment.of(projectRoot);
    terminal.line(
        terminal.paint(Ink.STRONG, "RaftCluster bench")
            + ": %s and the clients on %d processors"
                .formatted(
                    options.single() ? "one member" : "three members", environment.processors()));
    var results = new Results(options.directory(), environment, options.quick());
    if (options.parts().contains(Part.FEATURES)) {
      begin(Part.FEATURES);
      new Features(stores, terminal, results, options).run();
    }
    if (options.parts().contains(Part.GROWTH)) {
      begin(Part.GROWTH);
      Growth.run(stores, terminal, results, options.runs());
    }
    for (Part part : SIDE_BY_SIDE) {
      if (options.parts().contains(part)) {
        begin(part);
        new SideBySide(part, terminal, results).run(options, measurementOf(part));
      }
    }
    if (options.parts().contains(Part.LARGE)) {
      begin(Part.LARGE);
      new Large(stores, terminal, results, options).run();
    }
    if (options.parts().contains(Part.COMPARE)) {
      begin(Part.COMPARE);
      new Comparison(new Rivals(stores), terminal, results).run(options);
    }
    List<Part> parts = new ArrayList<>(options.parts());
    parts.removeAll(List.of(Part.FEATURES, Part.GROWTH, Part.COMPARE, Part.LARGE));
    parts.removeAll(SIDE_BY_SIDE);
    if (!parts.isEmpty()) {
      laboratory.start(_ -> {});
    }
    // These two come first, because the cluster of the other parts would compete for the CPU.
    if (parts.removeAll(List.of(Part.REPLICAS))) {
      begin(Part.REPLICAS);
      new Replicas(laboratory, terminal, results, options).run(ownClusters);
      ownClusters.deleteAll();
    }
    if (parts.removeAll(List.of(Part.STANDBY))) {
      begin(Part.STANDBY);
      new Standby(laboratory.processes(), terminal, results, options).run(ownClusters);
      ownClusters.deleteAll();
    }
    if (!parts.isEmpty()) {
      measureCluster(parts, results);
    }
    terminal.line();
    terminal.line("results: " + options.directory().resolve(Results.PAGE));
  }

  private SideBySide.Measurement measurementOf(Part part) {
    var clusters = new NewClusters(stores);
    return switch (part) {
      case ORDINARY -> clusters::underLightLoad;
      case LIFETIME -> clusters::overLifetime;
      case PAUSES -> (kind, _, _) -> clusters.throughChanges(kind);
      case CONTROL_PLANE ->
          (kind, quick, progress) ->
              clusters.underControlPlane(kind, quick, options.minutes(), progress);
      default -> throw new IllegalArgumentException(part + " does not measure one store at a time");
    };
  }

  private void begin(Part part) {
    terminal.line();
    terminal.line(terminal.paint(Ink.STRONG, part.toString()));
  }

  private void measureCluster(List<Part> parts, Results results)
      throws IOException, InterruptedException {
    var cluster = new Cluster(laboratory.kubernetes(), NAMESPACE, NAME);
    cluster.create(laboratory.text(options.resource()));
    cluster.awaitReady(3, READY_WITHIN);
    try (var members = new Members(cluster, laboratory.reach(), laboratory.processes())) {
      for (Part part : parts) {
        begin(part);
        switch (part) {
          case STEADY_STATE -> new SteadyState(members, terminal, results, options).run();
          case FAILOVER ->
              new Failover(laboratory, cluster, members, terminal, results).run(options);
          case RECONFIGURATION ->
              new Reconfiguration(cluster, members, terminal, results).run(options);
          case SNAPSHOT ->
              new Snapshots(laboratory, cluster, members, terminal, results).run(options);
          case BACKUP -> new Backups(laboratory, members, terminal, results).run(options);
          case SCALE -> new Scale(cluster, members, terminal, results, options).run();
          case FEATURES,
              GROWTH,
              ORDINARY,
              LIFETIME,
              PAUSES,
              CONTROL_PLANE,
              LARGE,
              COMPARE,
              REPLICAS,
              STANDBY ->
              throw new IllegalArgumentException(part + " does not use this cluster");
        }
      }
    }
  }

  /** Stops everything that the benchmarks have started. Thread-safe. */
  public void stop() {
    stores.close();
    try {
      // The local test cluster is stopped as a whole, which keeps the logs of a failed run.
      if (laboratory.ground() == Laboratory.Ground.CURRENT) {
        ownClusters.deleteAll();
      }
    } catch (StepFailed | KubernetesClientException e) {
      terminal.line("the benchmark's clusters may still exist: " + e.getMessage());
    } finally {
      laboratory.stop();
    }
  }
}
