package sys.storage.raftcluster.operator;

import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.OperatorException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import sys.storage.raft.client.settings.SettingLimits;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.process.clients.HttpAdminClients;
import sys.storage.raftcluster.operator.process.clients.KubeClients;

/** The operator's command line. */
@Command(
    name = "raft-operator",
    mixinStandardHelpOptions = true,
    version = "raft-operator 0.7.0",
    sortOptions = false,
    description =
        "Manages RaftClusters: creates their members and changes membership through joint"
            + " consensus.",
    footer = {
      "",
      "Each option can also be set as an environment variable, for example --health-port as"
          + " RAFT_OPERATOR_HEALTH_PORT. SIGTERM stops the operator; the clusters keep running."
    })
public final class Main implements Callable<Integer> {

  private static final Logger LOG = LoggerFactory.getLogger(Main.class);

  /** The end of a sentence about the API server; empty until its address is known. */
  private String apiServer = "";

  private static final int MAX_PORT = 65_535;
  private static final String LOG_FORMAT = "RAFT_OPERATOR_LOG_FORMAT";

  /** The API server also returns this status for a second after the CRD is applied. */
  private static final int TOO_MANY_REQUESTS = 429;

  private static final int NOT_FOUND = 404;
  private static final String UNKNOWN =
      "the RaftCluster CRD is not installed: run kubectl apply --server-side -k manifests/crd";

  /**
   * How long to wait for the API server at startup. This is shorter than the time that the startup
   * probe in the manifests allows.
   */
  private static final Duration API_PATIENCE = Duration.ofSeconds(50);

  @Option(
      names = "--kubeconfig",
      paramLabel = "FILE",
      defaultValue = "${env:RAFT_OPERATOR_KUBECONFIG}",
      description =
          "Kubeconfig to use. Default: KUBECONFIG, then ~/.kube/config, then the pod's service"
              + " account.")
  private Optional<Path> kubeconfig = Optional.empty();

  @Option(
      names = "--namespaces",
      paramLabel = "NAME",
      split = ",",
      defaultValue = "${env:RAFT_OPERATOR_NAMESPACES}",
      description = "Namespaces to watch, separated by commas. Default: all.")
  private List<String> namespaces = List.of();

  @Option(
      names = "--leader-election",
      defaultValue = "${env:RAFT_OPERATOR_LEADER_ELECTION:-false}",
      description =
          "Act only while holding a Lease, so that other replicas can stand by. The operator"
              + " epoch is then the number of Lease transitions.")
  private boolean leaderElection;

  @Option(
      names = "--lease-name",
      paramLabel = "NAME",
      defaultValue = "${env:RAFT_OPERATOR_LEASE_NAME:-raftcluster-operator}",
      description = "Name of the leader election Lease. Default: ${DEFAULT-VALUE}")
  private String leaseName = "";

  @Option(
      names = "--lease-namespace",
      paramLabel = "NAME",
      defaultValue = "${env:RAFT_OPERATOR_LEASE_NAMESPACE}",
      description = "Namespace of the leader election Lease. Default: the operator's namespace.")
  private Optional<String> leaseNamespace = Optional.empty();

  @Option(
      names = "--operator-epoch",
      paramLabel = "NUMBER",
      defaultValue = "${env:RAFT_OPERATOR_OPERATOR_EPOCH:-1}",
      description =
          "Operator epoch to use without leader election, at least 1. Members reject calls whose"
              + " epoch is lower than the highest they have seen. Default: ${DEFAULT-VALUE}")
  private long epoch;

  @Option(
      names = "--health-address",
      paramLabel = "ADDRESS",
      defaultValue = "${env:RAFT_OPERATOR_HEALTH_ADDRESS:-127.0.0.1}",
      description = "Address on which /health and /metrics are served. Default: ${DEFAULT-VALUE}")
  private String healthAddress = "";

  @Option(
      names = "--health-port",
      paramLabel = "PORT",
      defaultValue = "${env:RAFT_OPERATOR_HEALTH_PORT:-8081}",
      description = "Port for /health and /metrics; 0 picks a free port. Default: ${DEFAULT-VALUE}")
  private int healthPort;

  @Spec private CommandLine.Model.CommandSpec command = CommandLine.Model.CommandSpec.create();

  /** Starts the operator and runs until SIGTERM. */
  public static void main(String... arguments) {
    int code = new CommandLine(new Main()).execute(arguments);
    if (code != 0) {
      System.exit(code);
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    check();
    var stop = new CountDownLatch(1);
    var stopped = new CountDownLatch(1);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> end(stop, stopped), "stop"));
    try {
      return run(stop);
    } catch (IOException e) {
      return fail("cannot serve /health at %s:%d".formatted(healthAddress, healthPort), e);
    } catch (KubernetesClientException | OperatorException e) {
      return fail("cannot use the Kubernetes API" + apiServer, e);
    } finally {
      stopped.countDown();
    }
  }

  /** Returns each different message in the chain of causes, because the outer ones say little. */
  static String reasons(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(10)
        .map(it -> Objects.requireNonNullElse(it.getMessage(), it.getClass().getSimpleName()))
        .distinct()
        .collect(Collectors.joining(": "));
  }

  private KubernetesClient connect() throws IOException {
    KubernetesClient client = open();
    apiServer = " at " + client.getMasterUrl();
    return client;
  }

  private int run(CountDownLatch stop) throws IOException, InterruptedException {
    try (KubernetesClient client = connect();
        var nodes = new HttpAdminClients();
        var operator = new RaftOperator(client, nodes, options(client));
        var health =
            new HealthServer(
                new InetSocketAddress(healthAddress, healthPort),
                operator::isHealthy,
                operator.metrics()::scrape)) {
      if (apiAnswers(client, stop)) {
        operator.start();
        LOG.info(
            "watching {} at {}; health at http://{}:{}/health",
            namespaces.isEmpty() ? "all namespaces" : "namespaces " + String.join(", ", namespaces),
            client.getMasterUrl(),
            healthAddress,
            health.port());
        stop.await();
      }
    }
    LOG.info("stopped");
    return 0;
  }

  private void check() {
    if (epoch < 1) {
      throw new ParameterException(
          command.commandLine(), "--operator-epoch %d must be at least 1".formatted(epoch));
    }
    if (healthPort < 0 || healthPort > MAX_PORT) {
      throw new ParameterException(
          command.commandLine(),
          "--health-port %d is outside 0..%d".formatted(healthPort, MAX_PORT));
    }
    // The log format has no flag, because logging is set up before the flags are parsed.
    String logFormat = System.getenv().getOrDefault(LOG_FORMAT, "text");
    if (!List.of(SettingLimits.LOG_FORMATS.split(", ")).contains(logFormat)) {
      throw new ParameterException(
          command.commandLine(),
          "%s '%s' is not one of %s".formatted(LOG_FORMAT, logFormat, SettingLimits.LOG_FORMATS));
    }
    kubeconfig
        .filter(file -> !Files.isReadable(file))
        .ifPresent(file -> {
          throw new ParameterException(
              command.commandLine(), "--kubeconfig %s cannot be read".formatted(file));
        });
  }

  private KubernetesClient open() throws IOException {
    return kubeconfig.isPresent()
        ? KubeClients.fromKubeconfig(Files.readString(kubeconfig.get()))
        : KubeClients.fromEnvironment();
  }

  private OperatorOptions options(KubernetesClient client) {
    return new OperatorOptions(
        watched(),
        leaderElection ? leaseName : "",
        leaseNamespace.orElse(Optional.ofNullable(client.getNamespace()).orElse("default")),
        epoch);
  }

  private Set<String> watched() {
    var names = new LinkedHashSet<>(namespaces);
    names.removeIf(String::isBlank);
    return names;
  }

  /**
   * Waits for an unavailable API server at startup. Exiting at once would make the kubelet back off
   * longer each time.
   *
   * @return false when the operator is told to stop while it waits
   * @throws KubernetesClientException when the API server stays unavailable for too long, or
   *     refuses the operator
   */
  private static boolean apiAnswers(KubernetesClient client, CountDownLatch stop)
      throws InterruptedException {
    long began = System.nanoTime();
    while (true) {
      try {
        requireDefinition(client);
        return true;
      } catch (KubernetesClientException e) {
        boolean unknown = e.getCode() == NOT_FOUND;
        boolean refused =
            e.getCode() >= 400 && e.getCode() < 500 && e.getCode() != TOO_MANY_REQUESTS && !unknown;
        if (refused || System.nanoTime() - began > API_PATIENCE.toNanos()) {
          throw unknown ? new OperatorException(UNKNOWN, e) : e;
        }
        LOG.warn(
            "{} is not responding yet: {}",
            client.getMasterUrl(),
            unknown ? UNKNOWN : e.getMessage());
      }
      if (stop.await(1, TimeUnit.SECONDS)) {
        return false;
      }
    }
  }

  /** Checks that the CRD is installed. Without the CRD, the watch would fail with a 404. */
  private static void requireDefinition(KubernetesClient client) {
    try {
      client
          .resources(RaftCluster.class)
          .inAnyNamespace()
          .list(new ListOptionsBuilder().withLimit(1L).build());
    } catch (KubernetesClientException e) {
      if (e.getCode() != 403) {
        throw e; // A 403 is ignored: the operator may have rights in only some namespaces.
      }
    }
  }

  private static void end(CountDownLatch stop, CountDownLatch stopped) {
    stop.countDown();
    try {
      stopped.await(10, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static int fail(String what, Exception e) {
    LOG.error("{}: {}", what, reasons(e));
    LOG.debug("", e);
    return CommandLine.ExitCode.SOFTWARE;
  }
}
