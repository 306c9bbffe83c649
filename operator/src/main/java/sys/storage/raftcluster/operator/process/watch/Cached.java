package sys.storage.raftcluster.operator.process.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;
import java.util.stream.Stream;

/** The objects of one kind as a watch last showed them. Callers must not modify them. */
public interface Cached<T extends HasMetadata> {

  Optional<T> get(String namespace, String name);

  /** Returns the objects that belong to a RaftCluster. */
  Stream<T> ofCluster(String namespace, String cluster);

  Stream<T> all();

  int size();

  /** Whether no object of the namespace was left out for lack of memory. */
  default boolean isComplete(String namespace) {
    return true;
  }
}
