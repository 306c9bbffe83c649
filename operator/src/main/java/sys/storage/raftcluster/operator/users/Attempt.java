package sys.storage.raftcluster.operator.users;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import sys.storage.raftcluster.operator.backup.ApiErrors;
import sys.storage.raftcluster.operator.pass.reason.UserReason;

/** The result of a step that may have met an obstacle. */
@FunctionalInterface
interface Attempt<T> {

  T get() throws Obstacle;

  /** Takes the step now, and returns an attempt that only repeats its result. */
  static <T> Attempt<T> of(Attempt<T> step) {
    try {
      T value = step.get();
      return () -> value;
    } catch (Obstacle obstacle) {
      return failed(obstacle);
    } catch (KubernetesClientException e) {
      return failed(new Obstacle(UserReason.SECRET_REFUSED, ApiErrors.quote(e)));
    }
  }

  private static <T> Attempt<T> failed(Obstacle obstacle) {
    return () -> {
      throw obstacle;
    };
  }

  /** Returns the value, or adds the obstacle to the list. */
  default Optional<T> orAddTo(List<Obstacle> obstacles) {
    try {
      return Optional.of(get());
    } catch (Obstacle obstacle) {
      obstacles.add(obstacle);
      return Optional.empty();
    }
  }
}
