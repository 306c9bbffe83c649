package sys.storage.raftcluster.operator.process.turns;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Makes the SDK wait for a turn before it adds a finalizer. It does that without calling the
 * reconciler, so hundreds of new clusters would use up the connection to the API server. Its hooks
 * for metrics are the only ones that enclose that call.
 */
public final class FinalizerTurns implements Metrics {

  private final Turns turns;
  private final String controller;
  private final String finalizer;
  private final Map<Thread, Runnable> held = new ConcurrentHashMap<>();

  public FinalizerTurns(Turns turns, String controller, String finalizer) {
    this.turns = turns;
    this.controller = controller;
    this.finalizer = finalizer;
  }

  @Override
  public void reconciliationExecutionStarted(HasMetadata resource, Map<String, Object> about) {
    if (controller.equals(about.get(Constants.CONTROLLER_NAME))
        && !resource.hasFinalizer(finalizer)) {
      ObjectMeta metadata = resource.getMetadata();
      Runnable end = turns.hold(Lane.LIFECYCLE, metadata.getNamespace(), metadata.getName());
      held.put(Thread.currentThread(), end);
    }
  }

  @Override
  public void reconciliationExecutionFinished(HasMetadata resource, Map<String, Object> about) {
    Optional.ofNullable(held.remove(Thread.currentThread())).ifPresent(Runnable::run);
  }
}
