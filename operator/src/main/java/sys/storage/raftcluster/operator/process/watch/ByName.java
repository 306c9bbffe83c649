package sys.storage.raftcluster.operator.process.watch;

import io.fabric8.kubernetes.client.dsl.Gettable;
import io.fabric8.kubernetes.client.dsl.Nameable;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads an object by a name that a user has written. */
public final class ByName {

  private static final Pattern NAME = Pattern.compile("[a-z0-9][-a-z0-9.]{0,252}");

  private ByName() {}

  /**
   * Returns empty, without a call, for a text that no object can have as its name. The client puts
   * the name into the URL unescaped, where {@code ../} could lead into another namespace.
   */
  public static <T> Optional<T> get(Nameable<? extends Gettable<T>> objects, String name) {
    return Optional.of(name).filter(NAME.asMatchPredicate()).map(it -> objects.withName(it).get());
  }
}
