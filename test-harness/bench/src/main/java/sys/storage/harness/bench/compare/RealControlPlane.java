package sys.storage.harness.bench.compare;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sys.storage.harness.patience.FreePorts;
import sys.storage.harness.testbed.laboratory.BackgroundProcess;
import sys.storage.harness.testbed.laboratory.LabHome;
import sys.storage.harness.testbed.laboratory.LaboratoryException;
import sys.storage.harness.testbed.laboratory.Launcher;
import sys.storage.harness.testbed.laboratory.LoopbackCertificate;
import sys.storage.harness.testbed.laboratory.Waiting;
import sys.storage.raft.client.tls.TlsFiles;

/** Runs the three programs of a Kubernetes control plane. Their only port is on 127.0.0.1. */
public final class RealControlPlane implements AutoCloseable {

  private static final String API_SERVER = "kube-apiserver";
  private static final String CONTROLLERS = "kube-controller-manager";
  private static final String SCHEDULER = "kube-scheduler";
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final LabHome home;
  private final Launcher launcher;
  private final Path tls;
  private final KubernetesClient client;
  private final int port = FreePorts.next();
  private final String token = UUID.randomUUID().toString();
  private final List<BackgroundProcess> processes = new ArrayList<>();

  /**
   * Starts nothing yet.
   *
   * @param home keeps the logs until the next control plane starts there
   * @param certificate the members' certificate, which the API server presents too
   */
  RealControlPlane(LabHome home, LoopbackCertificate certificate) {
    this.home = home;
    this.launcher = new Launcher(home);
    this.tls = certificate.directory();
    // An empty configuration ignores the user's own cluster and proxy.
    Config config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl("https://127.0.0.1:" + port)
            .withCaCertFile(tls.resolve(TlsFiles.AUTHORITY).toString())
            .withOauthToken(token)
            .withRequestRetryBackoffLimit(0)
            .withRequestTimeout((int) LIMIT.toMillis())
            .build();
    this.client = new KubernetesClientBuilder().withConfig(config).build();
  }

  /** Throws a {@link LaboratoryException} if one of the programs is missing. */
  public static void requirePrograms() {
    List.of(API_SERVER, CONTROLLERS, SCHEDULER).forEach(RealControlPlane::program);
  }

  private static Path program(String name) {
    String directory = System.getenv().getOrDefault("KUBE_BIN_DIR", "");
    Path program = Path.of(directory, name).toAbsolutePath();
    if (directory.isEmpty() || !Files.isExecutable(program)) {
      throw new LaboratoryException(
          ("%s is missing: unpack the server binaries of a Kubernetes release, and set"
                  + " KUBE_BIN_DIR to the directory with %s, %s and %s")
              .formatted(directory.isEmpty() ? name : program, API_SERVER, CONTROLLERS, SCHEDULER));
    }
    return program;
  }

  KubernetesClient client() {
    return client;
  }

  /** Returns once the API server is ready. */
  void startApiServer(List<URI> members) throws IOException {
    home.remove();
    home.create();
    BackgroundProcess server =
        start(
            API_SERVER,
            Stream.of(
                "--etcd-servers="
                    + members.stream().map(URI::toString).collect(Collectors.joining(",")),
                "--etcd-cafile=" + tls.resolve(TlsFiles.AUTHORITY),
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--secure-port=" + port,
                // Kubernetes refuses a loopback address as the endpoint of a Service.
                "--endpoint-reconciler-type=none",
                "--service-cluster-ip-range=127.1.0.0/24",
                "--tls-cert-file=" + tls.resolve(TlsFiles.CERTIFICATE),
                "--tls-private-key-file=" + tls.resolve(TlsFiles.KEY),
                "--token-auth-file=" + secret("tokens", token + ",bench,bench,system:masters\n"),
                "--authorization-mode=Node,RBAC",
                "--disable-admission-plugins=ServiceAccount",
                "--service-account-issuer=" + client.getMasterUrl(),
                "--service-account-key-file=" + tls.resolve(TlsFiles.CERTIFICATE),
                "--service-account-signing-key-file=" + tls.resolve(TlsFiles.KEY)));
    Waiting.until("API server", server, LIMIT, this::isReady);
  }

  private boolean isReady() {
    try {
      return "ok".equals(client.raw("/readyz"));
    } catch (KubernetesClientException _) {
      return false;
    }
  }

  void startControllers() throws IOException {
    Path authority = home.directory().relativize(tls.resolve(TlsFiles.AUTHORITY));
    List<String> flags =
        List.of(
            "--kubeconfig=" + secret("kubeconfig", kubeconfig(authority)),
            "--secure-port=0",
            // On a busy machine, the programs would lose a shorter lease, and exit.
            "--leader-elect-lease-duration=120s",
            "--leader-elect-renew-deadline=100s");
    start(SCHEDULER, flags.stream());
    String plugins = "--flex-volume-plugin-dir=" + home.directory().resolve("plugins");
    start(CONTROLLERS, Stream.concat(flags.stream(), Stream.of(plugins)));
  }

  private String kubeconfig(Path authority) {
    return """
    apiVersion: v1
    kind: Config
    current-context: bench
    contexts: [{name: bench, context: {cluster: bench, user: bench}}]
    clusters: [{name: bench, cluster: {server: "%s", certificate-authority: "%s"}}]
    users: [{name: bench, user: {token: "%s"}}]
    """
        .formatted(client.getMasterUrl(), authority, token);
  }

  /** Uses a temporary file, because only its owner can read one. */
  private Path secret(String name, String text) throws IOException {
    return Files.writeString(Files.createTempFile(home.directory(), name, ""), text);
  }

  private synchronized BackgroundProcess start(String name, Stream<String> flags) {
    List<String> command = Stream.concat(Stream.of(program(name).toString()), flags).toList();
    processes.add(launcher.start(name, command, Map.of()));
    return processes.getLast();
  }

  synchronized void requireAlive() {
    for (BackgroundProcess process : processes) {
      if (!process.alive()) {
        throw new LaboratoryException("a program of Kubernetes has exited: see " + process.log());
      }
    }
  }

  Path logs() {
    return home.directory();
  }

  /** Kills the programs. Thread-safe. */
  @Override
  public synchronized void close() {
    launcher.close();
    try {
      client.close();
    } finally {
      processes.reversed().forEach(BackgroundProcess::kill);
    }
  }
}
