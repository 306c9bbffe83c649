package sys.storage.harness.scenarios.bench;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sys.storage.harness.scenarios.bench.BenchOptions.Part;
import sys.storage.harness.scenarios.cluster.Cluster;
import sys.storage.harness.scenarios.cluster.Members;
import sys.storage.harness.scenarios.cluster.StepFailed;
import sys.storage.harness.scenarios.compare.NewClusters;
import sys.storage.harness.scenarios.compare.Rivals;
import sys.storage.harness.scenarios.laboratory.Laboratory;
import sys.storage.harness.scenarios.laboratory.LaboratoryException;
import sys.storage.harness.scenarios.terminal.Ink;
import sys.storage.harness.scenarios.terminal.Terminal;

/** Measures a cluster of three from its birth on, part by part. */
public final class Bench {

  static final String NAMESPACE = "default";
  static final String NAME = "demo";
  static final Duration READY_WITHIN = Duration.ofMinutes(2);

  private final Laboratory laboratory;
  private final Path projectRoot;
  private final Terminal terminal;
  private final BenchOptions options;
  private final Optional<NewClusters> newClusters;
  private final Optional<Rivals> rivals;
  private final OwnClusters ownClusters;

  /**
   * @param projectRoot of the programs and of the revision that stands in the files
   * @throws LaboratoryException when something that is to be compared is not installed
   */
  public Bench(Laboratory laboratory, Path projectRoot, Terminal terminal, BenchOptions options)
      throws IOException {
    this.laboratory = laboratory;
    this.terminal = terminal;
    this.options = options;
    this.projectRoot = projectRoot;
    this.ownClusters = new OwnClusters(laboratory, options.resource());
    Path stores = laboratory.home().directory().resolve("compare");
    this.newClusters =
        options.parts().contains(Part.ORDINARY)
            ? Optional.of(new NewClusters(projectRoot, stores))
            : Optional.empty();
    this.rivals =
        options.parts().contains(Part.COMPARE)
            ? Optional.of(new Rivals(projectRoot, stores))
            : Optional.empty();
  }

  /**
   * Writes the results as they come.
   *
   * @throws StepFailed when a step of a measurement did not complete
   */
  public void run() throws IOException, InterruptedException {
    var environment = Environment.of(projectRoot);
    terminal.line(
        terminal.paint(Ink.STRONG, "RaftCluster bench")
            + ": three members and their clients on %d processors"
                .formatted(environment.processors()));
    var results = new Results(options.directory(), environment, options.quick());
    if (newClusters.isPresent()) {
      begin(Part.ORDINARY);
      new Ordinary(newClusters.get(), terminal, results).run(options);
    }
    if (rivals.isPresent()) {
      begin(Part.COMPARE);
      new Comparison(rivals.get(), terminal, results).run(options);
    }
    List<Part> parts = new ArrayList<>(options.parts());
    parts.removeAll(List.of(Part.COMPARE, Part.ORDINARY));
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
          case ORDINARY, COMPARE, REPLICAS, STANDBY ->
              throw new IllegalArgumentException(part + " does not use this cluster");
        }
      }
    }
  }

  /** Ends all that runs for it. Any thread may call. */
  public void stop() {
    newClusters.ifPresent(NewClusters::close);
    rivals.ifPresent(Rivals::close);
    try {
      // The local test cluster ends as a whole, and keeps the logs of a failed run.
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
