package sys.storage.harness.bench.compare;

import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Makes the writes of kubelets: it renews leases, and reports that pods have started and stopped.
 * Kubernetes nodes and pods get no address, so nothing can try to connect to them.
 */
final class SimulatedKubelets implements ResourceEventHandler<Pod>, AutoCloseable {

  private static final long RENEWAL_MILLIS = 10_000;
  private static final Map<String, Quantity> CAPACITY =
      Map.of(
          "cpu", new Quantity("16"), "memory", new Quantity("64Gi"), "pods", new Quantity("110"));

  private final KubernetesClient client;
  private final SharedIndexInformer<Pod> pods;
  private final CompletableFuture<RuntimeException> failure = new CompletableFuture<>();
  private final ScheduledExecutorService threads =
      new ScheduledThreadPoolExecutor(8, new ThreadPoolExecutor.DiscardPolicy());

  /** Behind a backlog of pods, the renewals would be so late that their Kubernetes nodes fail. */
  private final ScheduledExecutorService renewals =
      new ScheduledThreadPoolExecutor(4, new ThreadPoolExecutor.DiscardPolicy());

  SimulatedKubelets(KubernetesClient client) {
    this.client = client;
    this.pods =
        client.pods().inAnyNamespace().withoutField("spec.nodeName", "").runnableInformer(0);
  }

  /** The kubelets register one after another, which spreads their renewals evenly. */
  void start(int nodes) {
    pods.addEventHandler(this).run();
    for (int number = 0; number < nodes; number++) {
      String name = "node-" + number;
      var _ =
          threads.schedule(
              checked(() -> register(name)),
              RENEWAL_MILLIS * number / nodes,
              TimeUnit.MILLISECONDS);
    }
  }

  /** Returns the running pods. Throws if a request has failed, because the load is then too low. */
  List<Pod> running() {
    if (failure.isDone()) {
      throw failure.join();
    }
    return pods.getStore().list().stream()
        .filter(pod -> hasStarted(pod) && !pod.isMarkedForDeletion())
        .toList();
  }

  /** Counts the Kubernetes nodes that the control plane takes for failed. */
  long failedNodes() {
    return client.nodes().list().getItems().stream()
        .filter(it -> !Readiness.isNodeReady(it))
        .count();
  }

  private void register(String name) {
    var node =
        new NodeBuilder()
            .withNewMetadata()
            .withName(name)
            .addToLabels("kubernetes.io/hostname", name)
            .endMetadata();
    node.withNewStatus()
        .withCapacity(CAPACITY)
        .addNewCondition()
        .withType("Ready")
        .withStatus("True")
        .endCondition()
        .endStatus();
    client.resource(node.build()).create();
    Lease first =
        new LeaseBuilder()
            .withNewMetadata()
            .withNamespace("kube-node-lease")
            .withName(name)
            .endMetadata()
            .withNewSpec()
            .withHolderIdentity(name)
            .withLeaseDurationSeconds(40)
            // If the node controller first sees a lease without this time, it ignores all renewals.
            .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC))
            .endSpec()
            .build();
    var lease = new AtomicReference<>(client.resource(first).create());
    var _ =
        renewals.scheduleAtFixedRate(
            checked(() -> lease.set(renew(Objects.requireNonNull(lease.get())))),
            0,
            RENEWAL_MILLIS,
            TimeUnit.MILLISECONDS);
  }

  private Lease renew(Lease lease) {
    lease.getSpec().setRenewTime(ZonedDateTime.now(ZoneOffset.UTC));
    return client.resource(lease).update();
  }

  @Override
  public void onAdd(Pod pod) {
    if (pod.isMarkedForDeletion()) {
      threads.execute(checked(() -> stopPod(pod)));
    } else if (!hasStarted(pod)) {
      threads.execute(checked(() -> startPod(pod)));
    }
  }

  @Override
  public void onUpdate(Pod before, Pod pod) {
    if (!before.isMarkedForDeletion()) {
      onAdd(pod);
    }
  }

  @Override
  public void onDelete(Pod pod, boolean finalStateUnknown) {
    // The pod has already been stopped.
  }

  private static boolean hasStarted(Pod pod) {
    return "Running".equals(pod.getStatus().getPhase());
  }

  private void startPod(Pod pod) {
    String now = Instant.now().toString();
    var status = new PodBuilder(pod).editStatus().withPhase("Running").withStartTime(now);
    for (String type : List.of("Initialized", "ContainersReady", "Ready")) {
      status
          .addNewCondition()
          .withType(type)
          .withStatus("True")
          .withLastTransitionTime(now)
          .endCondition();
    }
    try {
      client.resource(status.endStatus().build()).updateStatus();
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_CONFLICT
          || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return; // The pod has changed, and the informer will report that change.
      }
      throw e;
    }
    report(pod, "Started");
  }

  private void stopPod(Pod pod) {
    report(pod, "Killing");
    client.resource(pod).withGracePeriod(0).delete();
  }

  private void report(Pod pod, String reason) {
    String namespace = pod.getMetadata().getNamespace();
    String name = pod.getMetadata().getName();
    var event = new EventBuilder().withType("Normal").withReason(reason);
    event.withNewMetadata().withNamespace(namespace).withGenerateName(name).endMetadata();
    event
        .withNewInvolvedObject()
        .withKind("Pod")
        .withNamespace(namespace)
        .withName(name)
        .endInvolvedObject();
    client.resource(event.build()).create();
  }

  private Runnable checked(Runnable work) {
    return () -> {
      try {
        work.run();
      } catch (RuntimeException e) {
        failure.complete(e);
      }
    };
  }

  @Override
  public void close() {
    pods.close();
    threads.shutdownNow();
    renewals.shutdownNow();
  }
}
