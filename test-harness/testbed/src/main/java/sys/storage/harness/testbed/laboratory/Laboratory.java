package sys.storage.harness.testbed.laboratory;

import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import sys.storage.harness.testbed.cluster.DirectReach;
import sys.storage.harness.testbed.cluster.EitherReach;
import sys.storage.harness.testbed.cluster.ForwardedReach;
import sys.storage.harness.testbed.cluster.NodeReach;
import sys.storage.harness.testbed.cluster.PodProcesses;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.process.clients.KubeClients;

/**
 * An environment for running RaftClusters: a Kubernetes API with the CRDs installed, and an
 * operator. The API is either the embedded control plane or the user's own cluster. The operator is
 * a local process, unless one is already deployed in the user's cluster.
 *
 * <p>One thread drives the laboratory, but another thread may call {@link #close}.
 */
public final class Laboratory implements AutoCloseable {

  /** Which Kubernetes cluster the laboratory uses. */
  public enum Ground {
    /** This project's own control plane, which runs as a local process. */
    EMBEDDED,
    /** The current context of the user's kubeconfig. */
    CURRENT
  }

  private final LabHome home;
  private final Path projectRoot;
  private final Ground ground;
  private final Launcher launcher;
  private final ControlPlane controlPlane;
  private final OperatorProcess operator;
  private Optional<KubernetesClient> client = Optional.empty();

  public Laboratory(LabHome home, Path projectRoot, Ground ground) {
    this.home = home;
    this.projectRoot = projectRoot.toAbsolutePath().normalize();
    this.ground = ground;
    this.launcher = new Launcher(home);
    var programs = new Programs(this.projectRoot);
    this.controlPlane = new ControlPlane(home, programs, launcher);
    this.operator = new OperatorProcess(home, programs, launcher, kubeconfig());
  }

  public LabHome home() {
    return home;
  }

  public Ground ground() {
    return ground;
  }

  /** Returns the name of the context in the user's kubeconfig, if the laboratory uses one. */
  public Optional<String> usersContext() {
    return switch (ground) {
      case EMBEDDED -> Optional.empty();
      case CURRENT ->
          Optional.ofNullable(Config.autoConfigure(null).getCurrentContext())
              .map(NamedContext::getName);
    };
  }

  /** Returns whether both the API server and the operator are running. */
  public boolean running() {
    return reachable() && deployed().map(DeployedOperator::running).orElseGet(operator::running);
  }

  /** Returns whether there is an API server to send requests to. */
  public boolean reachable() {
    return switch (ground) {
      case EMBEDDED -> controlPlane.running();
      case CURRENT -> true;
    };
  }

  /** Returns whether the embedded control plane or the local operator is running. */
  public boolean anythingRuns() {
    return controlPlane.running() || operator.running();
  }

  /** Returns whether an earlier control plane in this home has exited without being stopped. */
  public boolean wasKilled() {
    return !reachable() && home.isUsed();
  }

  /** Returns whether the control plane is running, but its kubeconfig is missing. */
  public boolean lostKubeconfig() {
    return !reachable() && controlPlane.alive();
  }

  /** Returns whether the local operator was started and has since exited. */
  public boolean lostOperator() {
    return !operator.running() && Files.exists(operator.log());
  }

  /** Returns the operator's log file, for messages to the user. */
  public Path operatorLog() {
    return operator.log();
  }

  /**
   * Stops and removes whatever a killed laboratory left behind in this home. The control plane
   * keeps its objects in memory, so the remains are useless without it.
   *
   * @return a description for the user; empty if nothing was left or the laboratory is running
   */
  public Optional<String> clearKilled() {
    return reachable() ? Optional.empty() : clear();
  }

  /** Like {@link #clearKilled}, but also clears a laboratory that is running. */
  public Optional<String> clear() {
    int ended = end();
    if (!home.isUsed()) {
      return ended == 0
          ? Optional.empty()
          : Optional.of(
              "%s was removed while its laboratory was running: stopped %d of its processes"
                  .formatted(home.directory(), ended));
    }
    home.clear();
    return Optional.of(
        ended == 0
            ? "removed what an earlier run left in " + home.directory()
            : "an earlier run in %s was killed: stopped %d of its processes and removed its state"
                .formatted(home.directory(), ended));
  }

  /**
   * Starts whatever is not running yet, and waits until it is healthy.
   *
   * @param progress receives a description of each step
   * @throws LaboratoryException if a component does not start
   */
  public void start(Consumer<String> progress) {
    start(progress, Map.of());
  }

  /**
   * Like {@link #start(Consumer)}, but enables fault injection, which {@code bin/lab partition} and
   * similar commands need. This applies only to members on the embedded control plane, and a
   * RaftCluster can override the setting.
   */
  public void startForFaults(Consumer<String> progress) {
    start(progress, Map.of("RAFT_FAULT_INJECTION", "true"));
  }

  private void start(Consumer<String> progress, Map<String, String> environment) {
    home.create();
    if (ground == Ground.EMBEDDED) {
      progress.accept("starting the control plane …");
      controlPlane.start(environment);
    }
    Optional<DeployedOperator> deployed = deployed();
    if (deployed.isPresent()) {
      progress.accept(
          "waiting for the operator that is deployed in " + deployed.get().namespace() + " …");
    } else {
      progress.accept("installing the RaftCluster resource …");
      new ResourceDefinition(projectRoot).install(kubernetes());
      progress.accept("starting the operator …");
    }
    startOperator();
  }

  /** Returns a client for the API server. The client is closed with the laboratory. */
  public synchronized KubernetesClient kubernetes() {
    if (client.isEmpty()) {
      client = Optional.of(KubeClients.of(newConfig()));
    }
    return client.get();
  }

  /**
   * Checks whether pods on the user's own Kubernetes cluster can run an image.
   *
   * @return a message for the user if the image appears to be missing; otherwise empty
   */
  public Optional<String> missingImage(String image) {
    return switch (ground) {
      case EMBEDDED -> Optional.empty();
      case CURRENT -> new NodeImages(kubernetes()).missing(image);
    };
  }

  /** Returns a way to connect to the members. The caller closes it. */
  public NodeReach reach() {
    return switch (ground) {
      case EMBEDDED -> new DirectReach();
      case CURRENT -> new EitherReach(new ForwardedReach(kubernetes()));
    };
  }

  public PodProcesses processes() {
    return switch (ground) {
      case EMBEDDED -> controlPlane.processes();
      case CURRENT -> PodProcesses.none();
    };
  }

  /** Kills a pod's local process with SIGKILL, or else deletes the pod with no grace period. */
  public void kill(Pod pod) {
    Optional<ProcessHandle> process = processes().of(pod);
    if (process.isPresent()) {
      process.get().destroyForcibly();
    } else {
      kubernetes().resource(pod).withGracePeriod(0).delete();
    }
  }

  /** Returns the user command that is equivalent to {@link #kill}. */
  public String killCommand(Pod pod) {
    return processes()
        .of(pod)
        .map(process -> "kill -9 " + process.pid())
        .orElse(
            "kubectl delete pod %s --grace-period=0 --force"
                .formatted(pod.getMetadata().getName()));
  }

  /** Kills the operator. Kubernetes restarts a deployed operator, but a local one stays down. */
  public void killOperator() {
    deployed().ifPresentOrElse(DeployedOperator::kill, operator::kill);
  }

  /** Stops the operator until {@link #startOperator} is called. */
  public void stopOperator() {
    deployed().ifPresentOrElse(DeployedOperator::stop, operator::kill);
  }

  /** Starts the operator if necessary, and waits until it is healthy. */
  public void startOperator() {
    deployed().ifPresentOrElse(DeployedOperator::start, operator::start);
  }

  /** Returns the user command that is equivalent to {@link #killOperator}. */
  public String killOperatorCommand() {
    return deployed()
        .map(DeployedOperator::killCommand)
        .or(() -> operator.pid().map(pid -> "kill -9 " + pid + "   # the operator"))
        .orElse("");
  }

  private Optional<DeployedOperator> deployed() {
    return switch (ground) {
      case EMBEDDED -> Optional.empty();
      case CURRENT -> DeployedOperator.find(kubernetes());
    };
  }

  /**
   * Reads a RaftCluster from a file of the project, for example one of the examples. Needs no API
   * server.
   */
  public RaftCluster read(Path file) {
    return parse(text(file));
  }

  /** Returns the unparsed text of a manifest file. */
  public String text(Path file) {
    try {
      return Files.readString(projectRoot.resolve(file));
    } catch (IOException e) {
      throw new LaboratoryException("cannot read %s: %s".formatted(file, e.getMessage()), e);
    }
  }

  /** Returns the text of the {@code raftcluster.yaml} resource in the package of a class. */
  public static String definitionBeside(Class<?> scenario) {
    try (InputStream file = scenario.getResourceAsStream("raftcluster.yaml")) {
      if (file == null) {
        throw new IllegalStateException("the module lacks its resource raftcluster.yaml");
      }
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads a RaftCluster from YAML. */
  public RaftCluster parse(String yaml) {
    return new KubernetesSerialization().unmarshal(yaml, RaftCluster.class);
  }

  /**
   * Stops all processes, including those that an earlier program started, and prevents further
   * starts. Keeps the home directory. Does nothing if nothing is running. Thread-safe.
   *
   * @return the number of processes known to have been stopped
   */
  public int stop() {
    launcher.close();
    return end();
  }

  private int end() {
    return operator.stop() + controlPlane.stop() + OrphanedProcesses.end(home);
  }

  /** Like {@link #stop}, but stops only what this object has started. */
  public void abandon() {
    launcher.close();
    if (operator.startedHere()) {
      operator.stop();
    }
    if (controlPlane.startedHere()) {
      controlPlane.stop();
    }
  }

  @Override
  public synchronized void close() {
    client.ifPresent(KubernetesClient::close);
    client = Optional.empty();
  }

  /** Returns a new client configuration for the API server. */
  public Config newConfig() {
    Optional<Path> file = kubeconfig();
    Config config = file.map(Laboratory::parsed).orElseGet(() -> Config.autoConfigure(null));
    if (file.isEmpty() && config.getCurrentContext() == null) {
      throw new LaboratoryException(
          "there is no current Kubernetes context: set KUBECONFIG, or leave CLUSTER=current out to"
              + " use the embedded control plane");
    }
    config.setRequestRetryBackoffLimit(3);
    return config;
  }

  private static Config parsed(Path kubeconfig) {
    try {
      return Config.fromKubeconfig(kubeconfig.toFile());
    } catch (KubernetesClientException e) {
      throw new LaboratoryException(
          "%s is missing or damaged: run bin/lab down, then bin/lab up to create a new one"
              .formatted(kubeconfig),
          e);
    }
  }

  /** Returns the embedded control plane's kubeconfig, or empty if the user's own is used. */
  private Optional<Path> kubeconfig() {
    return switch (ground) {
      case EMBEDDED -> Optional.of(home.kubeconfig());
      case CURRENT -> Optional.empty();
    };
  }
}
