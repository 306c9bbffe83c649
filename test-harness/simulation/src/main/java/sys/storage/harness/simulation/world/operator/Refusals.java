package sys.storage.harness.simulation.world.operator;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.function.Supplier;
import sys.storage.harness.simulation.coverage.Rare;
import sys.storage.harness.simulation.coverage.RareWatch;
import sys.storage.harness.simulation.world.choice.Draws;

/**
 * Simulates an overloaded API server, which refuses calls or executes them but returns an error.
 */
final class Refusals {

  private static final int OVERLOADED = 503;

  private final RareWatch rare;
  private final Draws draws;
  private double rate;

  Refusals(RareWatch rare, Draws draws) {
    this.rare = rare;
    this.draws = draws;
  }

  /**
   * @param share the fraction of calls that fail, from 0 to 1
   */
  void set(double share) {
    rate = share;
  }

  <T> T serve(Supplier<T> call) {
    if (rate > 0 && draws.chance(rate)) {
      rare.saw(Rare.API_CALL_REFUSED);
      if (draws.chance(0.5)) {
        var _ = call.get();
      }
      throw new KubernetesClientException("the server is overloaded", OVERLOADED, null);
    }
    return call.get();
  }
}
