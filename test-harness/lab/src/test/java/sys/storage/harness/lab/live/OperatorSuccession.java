package sys.storage.harness.lab.live;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** One operator after the other, each with the next epoch. One thread at a time. */
final class OperatorSuccession implements AutoCloseable {

  private static final String NAMESPACE = "default";

  private final Supplier<Config> server;
  private final List<Thread> burials = new ArrayList<>();
  private final KubernetesClient others;
  private volatile OperatorCalls calls = new OperatorCalls(Optional.empty());
  private MortalOperator current;
  private long epoch;

  /**
   * @param server a configuration of its own for each
   * @param others what somebody else uses of the same API server
   */
  OperatorSuccession(Supplier<Config> server, KubernetesClient others) {
    this.server = server;
    this.others = others;
    this.current = next(false);
  }

  /** A change begins in which this is to go wrong. */
  void begin(Optional<CallFault> callFault) {
    calls = new OperatorCalls(callFault);
    boolean stuck = callFault.filter(it -> it == CallFault.STUCK_WATCHES).isPresent();
    if (stuck || current.isStuck()) {
      replace(stuck);
    }
  }

  /** The calls of the change so far. */
  Set<String> calls() {
    return calls.names();
  }

  /** How many of them were refused because the object was another one by now. */
  int conflicts() {
    return calls.conflicts();
  }

  /** How many watches that show nothing were opened during the change. */
  int stuckWatches() {
    return calls.stuckWatches();
  }

  /**
   * Starts another operator if the last one has died. An operator whose watches are stuck gets no
   * successor, because it must read what it needs from the API server.
   */
  void succeed() {
    if (current.isDead()) {
      replace(current.isStuck());
    }
  }

  private void replace(boolean stuck) {
    current.kill();
    burials.add(Thread.ofPlatform().start(current::close));
    current = next(stuck);
  }

  private MortalOperator next(boolean stuck) {
    epoch++;
    return new MortalOperator(server.get(), others, NAMESPACE, epoch, stuck, () -> calls);
  }

  @Override
  public void close() {
    current.close();
    for (Thread burial : burials) {
      try {
        burial.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }
}
