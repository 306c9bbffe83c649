package sys.storage.harness.lab.command;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import sys.storage.harness.bench.Bench;
import sys.storage.harness.bench.BenchOptions;
import sys.storage.harness.bench.BenchOptions.Part;
import sys.storage.harness.bench.compare.FeatureClient;
import sys.storage.harness.bench.compare.Rivals;
import sys.storage.harness.bench.compare.StoreStarter;
import sys.storage.harness.kubernetes.machine.DirectoryLock;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.terminal.Terminal;

/** Benchmarks a cluster on this machine. */
@Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    description = {
      "Starts a separate local test cluster and benchmarks a cluster of three members. Measures"
          + " throughput, latency, the write pause after the leader is killed, the effect of"
          + " scaling on clients, and snapshots. Members and clients share this machine.",
      "'scale' measures with values of up to 1 MiB, up to 5,000 connections and up to nine"
          + " members.",
      "'backup' measures write latency with and without a backup in progress.",
      "'replicas' measures what four read replicas and 10,000 watches cost the voters. It then"
          + " checks that reads at the replicas stay linearizable under faults.",
      "'standby' measures what a standby cluster costs its primary. It then checks planned"
          + " switches, and the loss and return of the primary.",
      "'replicas' and 'standby' run once, whatever --runs says. With --cluster=current, this"
          + " machine must reach the pod addresses. For 'standby', the pods must also reach this"
          + " machine.",
      "'features' compares the time of 37 features of the etcd API with etcd's, with TLS and a"
          + " login. It needs etcd (or ETCD_BIN) and Go.",
      "'growth' measures how the CPU time per operation grows with idle clients, leases and keys."
          + " Like 'lifetime', it needs Go (or ETCD_BENCHMARK_BIN).",
      "'ordinary' compares with etcd on new clusters under light load, which is what users see"
          + " first. 'compare' compares peak write and read throughput with etcd. Both need etcd"
          + " (or ETCD_BIN); 'compare' also needs h2load.",
      "'lifetime' runs etcd's workloads from a new cluster's first request on, followed by a light load and a rest. 'pauses' compares the write pauses of scaling and of a failover with etcd's.",
      "'control-plane' compares with etcd under a real Kubernetes control plane, over TLS."
          + " Simulated kubelets run 3,000 pods on 300 Kubernetes nodes. It needs etcd 3.6 or later (or ETCD_BIN), and KUBE_BIN_DIR: a"
          + " directory with kube-apiserver, kube-controller-manager and kube-scheduler.",
      "The comparisons with etcd measure another release if NODE_BIN names its bin/raft-node.",
      "'large' compares with etcd on gigabytes of data under a light load: disk writes, latency,"
          + " lists, restarts and memory. It also measures a snapshot cycle, and scales 3 -> 5 -> 3."
          + " It runs once, and needs Linux and etcd (or ETCD_BIN).",
      "Each result is saved as soon as it is measured, so Ctrl-C keeps the results so far."
    })
final class BenchCommand implements Callable<Integer> {

  private static final int MOST_KEYS = 100_000_000;
  private static final int MOST_MEGABYTES = 16_000;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private Place place = new Place();

  @Parameters(
      paramLabel = "PART",
      arity = "0..*",
      description =
          "Benchmarks to run: ${COMPLETION-CANDIDATES}. Default: all except growth, large, scale, backup,"
              + " lifetime, pauses, control-plane, replicas and standby. By default, features, ordinary and compare"
              + " run only if their programs are installed and --quick is not set.")
  private List<Part> parts = List.of();

  @Option(
      names = "--quick",
      description = "Run each measurement once and briefly. Takes a few minutes.")
  private boolean quick;

  @Option(
      names = "--runs",
      paramLabel = "N",
      description = "Number of runs of each measurement (default: 3, or 1 with --quick).")
  private Optional<Integer> runs = Optional.empty();

  @Option(
      names = "--keys",
      paramLabel = "N",
      split = ",",
      description =
          "Key counts for the snapshot and backup benchmarks, in ascending order (default:"
              + " 10000,50000, or 10000 with --quick). The RaftCluster must have enough capacity"
              + " for them.")
  private List<Integer> keys = List.of();

  @Option(
      names = "--value-bytes",
      paramLabel = "N",
      defaultValue = "1000",
      description =
          "Size of each value in the snapshot and backup benchmarks (default: ${DEFAULT-VALUE}).")
  private int valueBytes;

  @Option(
      names = "--delay",
      paramLabel = "DURATION",
      defaultValue = "100ms",
      converter = FaultOptions.DurationConverter.class,
      description =
          "Round-trip delay between the clusters of the standby benchmark, 1ms to 1s (default:"
              + " ${DEFAULT-VALUE}).")
  private Duration delay = Duration.ZERO;

  @Option(
      names = "--switches",
      paramLabel = "N",
      description =
          "Number of planned switches to the standby and back in the standby benchmark (default:"
              + " 10, or 2 with --quick).")
  private Optional<Integer> switches = Optional.empty();

  @Option(
      names = "--megabytes",
      paramLabel = "N",
      description =
          "Size of the data in the large benchmark (default: 2000, or 100 with --quick). The machine"
              + " needs about eight times as much memory.")
  private Optional<Integer> megabytes = Optional.empty();

  @Option(
      names = "--minutes",
      paramLabel = "N",
      description =
          "How long the control plane runs on each store (default: ${DEFAULT-VALUE}). Its first 210 s always run.")
  private int minutes = 9;

  @Option(
      names = "--single",
      description =
          "Makes the large benchmark only load one member, and save its snapshot through the etcd"
              + " API. The machine then needs twice the data in memory, and four times on disk.")
  private boolean single;

  // etcd's run is the shorter one. In this order, the machine's speed has less time to change
  // between the steps that are compared.
  @Option(
      names = "--store",
      paramLabel = "NAME",
      split = ",",
      defaultValue = "etcd,raftcluster",
      description =
          "Stores that ordinary, control-plane and large measure. Only large follows their order"
              + " (default: ${DEFAULT-VALUE}).")
  private List<StoreStarter.Kind> stores = new ArrayList<>();

  @Option(
      names = "--output",
      paramLabel = "DIR",
      description = "Directory for the results (default: bench-results).")
  private Optional<Path> output = Optional.empty();

  @Option(
      names = "--resource",
      paramLabel = "FILE",
      description =
          "Manifest of the RaftCluster to measure, for example one with spec.tls. It must have"
              + " three replicas (default: examples/raftcluster-safe.yaml).")
  private Path resource = Place.EXAMPLE;

  @Override
  public Integer call() throws IOException, InterruptedException {
    within("--runs", runs.orElse(1), 1_000);
    keys.forEach(count -> within("--keys", count, MOST_KEYS));
    within("--value-bytes", valueBytes, 1 << 20);
    within("--megabytes", megabytes.orElse(1), MOST_MEGABYTES);
    within("--minutes", minutes, 1_440);
    within("--switches", switches.orElse(1), 100);
    within("--delay in ms", (int) delay.toMillis(), 1_000);
    if (single && !parts.equals(List.of(Part.LARGE))) {
      throw new ParameterException(
          spec.commandLine(),
          "--single belongs to one benchmark: run bin/lab bench large --single");
    }
    var terminal = Terminal.standardOutput();
    try (Laboratory laboratory = place.laboratory(".lab-bench");
        DirectoryLock _ = laboratory.home().lock()) {
      place.clear(laboratory, terminal);
      return run(laboratory, terminal);
    }
  }

  private void within(String option, int value, int most) {
    if (value < 1 || value > most) {
      throw new ParameterException(
          spec.commandLine(), "%s %,d is outside 1..%,d".formatted(option, value, most));
    }
  }

  private int run(Laboratory laboratory, Terminal terminal)
      throws IOException, InterruptedException {
    Path directory = output.orElse(Place.root().resolve("bench-results"));
    var options =
        new BenchOptions(
            resource,
            wanted(terminal),
            quick,
            runs.orElse(quick ? 1 : 3),
            states(),
            directory,
            delay,
            switches.orElse(quick ? 2 : 10),
            megabytes.orElse(quick ? 100 : 2_000),
            stores.stream().distinct().toList(),
            single,
            minutes);
    var bench = new Bench(laboratory, Place.root(), terminal, options);
    try (Interruption _ = Interruption.during(terminal, bench::stop)) {
      bench.run();
      bench.stop();
      if (place.home.isEmpty()) {
        laboratory.home().remove();
      }
      return 0;
    } catch (StepFailed e) {
      bench.stop();
      terminal.line(
          "%s; logs and data are kept in %s until the next bench"
              .formatted(e.reason(), laboratory.home().directory()));
      return 1;
    } catch (RuntimeException | IOException | InterruptedException e) {
      bench.stop();
      throw e;
    }
  }

  private List<BenchOptions.State> states() {
    List<Integer> usual = quick ? List.of(10_000) : List.of(10_000, 50_000);
    return (keys.isEmpty() ? usual : keys)
        .stream().map(count -> new BenchOptions.State(count, valueBytes)).toList();
  }

  private List<Part> wanted(Terminal terminal) {
    if (!parts.isEmpty()) {
      return parts;
    }
    boolean compares = !quick && Rivals.areInstalled();
    if (!quick && !compares) {
      terminal.line("skipping ordinary and compare: etcd or h2load is not installed");
    }
    boolean features = !quick && FeatureClient.isAvailable(Place.root());
    if (!quick && !features) {
      terminal.line("skipping features: etcd or Go is not installed");
    }
    return Stream.of(Part.values())
        .filter(part -> part != Part.GROWTH && part != Part.LIFETIME && part != Part.PAUSES)
        .filter(part -> features || part != Part.FEATURES)
        .filter(part -> part != Part.LARGE && part != Part.SCALE && part != Part.BACKUP)
        .filter(part -> part != Part.REPLICAS && part != Part.STANDBY && part != Part.CONTROL_PLANE)
        .filter(part -> compares || (part != Part.ORDINARY && part != Part.COMPARE))
        .toList();
  }
}
