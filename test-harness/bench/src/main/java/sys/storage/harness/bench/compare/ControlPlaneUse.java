package sys.storage.harness.bench.compare;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import sys.storage.harness.testbed.laboratory.LaboratoryException;

/**
 * Measures a new cluster under a Kubernetes control plane. In the first phase, Deployments fill the
 * Kubernetes nodes as fast as the controllers' default rate limits allow. In the later ones, a
 * Deployment rolls each minute, and two pods a second are deleted.
 *
 * <p>The times of requests come from the members' own metrics. The API server's figures would
 * mostly show its wait for a CPU. All of its writes are transactions.
 */
final class ControlPlaneUse {

  private static final int PODS_PER_DEPLOYMENT = 50;
  private static final int PODS_PER_NODE = 10;
  private static final int DELETIONS_PER_SECOND = 2;
  private static final int FILL_SECONDS = 210;
  private static final int CHURN_SECONDS = 180;
  private static final int PROGRESS_SECONDS = 15;
  private static final String NAMESPACE = "default";
  private static final String WRITES = "grpc_method=\"Txn\"";
  private static final String REQUESTS = "grpc_type=\"unary\"";

  private final EtcdMembers members;
  private final Metrics metrics;
  private final RealControlPlane plane;
  private final Consumer<String> progress;
  private final Random random = new Random(1);
  private final List<Figure> figures = new ArrayList<>();
  private long nextRollNanos = System.nanoTime();

  /** The members' counters at one moment. */
  record Reading(long nanos, long processorNanos, String pages) {

    double callsSince(Reading earlier, String label) {
      return growth(earlier, "grpc_server_handling_seconds_count", label);
    }

    double meanMillisSince(Reading earlier, String label) {
      return 1e3
          * growth(earlier, "grpc_server_handling_seconds_sum", label)
          / callsSince(earlier, label);
    }

    private double growth(Reading earlier, String name, String label) {
      return Metrics.sum(pages, name, label) - Metrics.sum(earlier.pages, name, label);
    }
  }

  ControlPlaneUse(
      EtcdMembers members, Metrics metrics, RealControlPlane plane, Consumer<String> progress) {
    this.members = members;
    this.metrics = metrics;
    this.plane = plane;
    this.progress = progress;
  }

  List<Figure> measure(boolean quick, int minutes) throws IOException, InterruptedException {
    int pods = quick ? 100 : 3_000;
    startApiServer();
    try (var kubelets = new SimulatedKubelets(plane.client())) {
      Reading empty = read();
      plane.startControllers();
      kubelets.start(pods / PODS_PER_NODE);
      for (int number = 0; number < pods / PODS_PER_DEPLOYMENT; number++) {
        String yaml = deployment(number);
        plane.client().resource(yaml).inNamespace(NAMESPACE).create();
      }
      Reading last = phase("fill", quick ? 30 : FILL_SECONDS, empty, kubelets, 0);
      if (quick) {
        phase("churn", 5, last, kubelets, DELETIONS_PER_SECOND);
        return List.copyOf(figures);
      }
      int begin = FILL_SECONDS;
      while (begin < 60 * minutes) {
        int end = Math.min(60 * minutes, (begin / CHURN_SECONDS + 1) * CHURN_SECONDS);
        last = phase("until minute " + end / 60, end - begin, last, kubelets, DELETIONS_PER_SECOND);
        begin = end;
      }
      return List.copyOf(figures);
    } catch (KubernetesClientException e) {
      throw new LaboratoryException(
          "a request to the API server failed: %s; see the logs in %s"
              .formatted(e.getMessage(), plane.logs()),
          e);
    }
  }

  /** The variable gives a pod a usual size. */
  private static String deployment(int number) {
    return """
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: app-%1$d}
    spec:
      replicas: %2$d
      selector: {matchLabels: {app: app-%1$d}}
      template:
        metadata: {labels: {app: app-%1$d}}
        spec:
          containers:
            - name: app
              image: never-pulled
              resources: {requests: {cpu: 100m}}
              env: [{name: SETTINGS, value: %3$s}]
    """
        .formatted(number, PODS_PER_DEPLOYMENT, "x".repeat(1_000));
  }

  private void startApiServer() throws IOException {
    progress.accept("starting the API server …");
    long processor = members.processorNanos();
    long begin = System.nanoTime();
    plane.startApiServer(members.addresses());
    add("start of the API server, until it is ready", "s", (System.nanoTime() - begin) / 1e9);
    add(
        "start of the API server, CPU time of the members",
        "s",
        (members.processorNanos() - processor) / 1e9);
  }

  private Reading phase(
      String title, int seconds, Reading before, SimulatedKubelets kubelets, int deletions)
      throws InterruptedException {
    String name = "%s (%d s)".formatted(title, seconds);
    for (int second = 1; second <= seconds; second++) {
      long rest = before.nanos() + TimeUnit.SECONDS.toNanos(second) - System.nanoTime();
      if (rest < 0) {
        continue; // Catching up would make the phase longer.
      }
      TimeUnit.NANOSECONDS.sleep(rest);
      plane.requireAlive();
      if (deletions > 0 && System.nanoTime() - nextRollNanos >= 0) {
        rollOneDeployment();
      }
      List<Pod> running = kubelets.running();
      for (int done = 0; done < Math.min(deletions, running.size()); done++) {
        plane.client().resource(running.get(random.nextInt(running.size()))).delete();
      }
      // A consistent list makes the API server ask the store for its revision and for progress.
      plane.client().configMaps().inNamespace(NAMESPACE).list();
      if (second % PROGRESS_SECONDS == 0) {
        progress.accept("%s: %,d pods run after %d s".formatted(name, running.size(), second));
      }
    }
    Reading after = read();
    long failed = kubelets.failedNodes();
    if (failed > 0) {
      throw new LaboratoryException(
          "%s: %d Kubernetes nodes are not ready, which changes the load; try again on an idle machine"
              .formatted(name, failed));
    }
    report(name, before, after, kubelets.running().size());
    return after;
  }

  private void rollOneDeployment() {
    nextRollNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    plane
        .client()
        .apps()
        .deployments()
        .inNamespace(NAMESPACE)
        .withName("app-0")
        .rolling()
        .restart();
  }

  private void report(String phase, Reading before, Reading after, int pods) {
    double writes = after.callsSince(before, WRITES);
    if (pods == 0 || writes == 0) {
      throw new LaboratoryException(
          "%s: %d pods run after %.0f writes; try again on an idle machine, or see the logs in %s"
              .formatted(phase, pods, writes, plane.logs()));
    }
    long processor = after.processorNanos() - before.processorNanos();
    add(phase + ", running pods", "", pods);
    add(phase + ", writes", "", writes);
    add(
        phase + ", writes, mean time inside the members",
        "ms",
        after.meanMillisSince(before, WRITES));
    add(
        phase + ", all requests, mean time inside the members",
        "ms",
        after.meanMillisSince(before, REQUESTS));
    add(phase + ", CPU time of the members", "s", processor / 1e9);
    add(phase + ", writes" + Figure.CPU_TIME, "ms", processor / 1e6 / writes);
    figures.addAll(members.memory(phase));
  }

  private Reading read() {
    return new Reading(
        System.nanoTime(),
        members.processorNanos(),
        members.addresses().stream().map(metrics::page).collect(Collectors.joining("\n")));
  }

  private void add(String name, String unit, double value) {
    figures.add(new Figure(members.store(), name, unit, value));
  }
}
