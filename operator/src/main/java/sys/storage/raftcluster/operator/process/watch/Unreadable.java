package sys.storage.raftcluster.operator.process.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/**
 * An object has a field that its class cannot hold. The client reads such an object without that
 * field and marks it, so that lists and watches go on. Whatever depends on the object fails with
 * this exception.
 */
public final class Unreadable extends RuntimeException {

  /** The annotation that has the reason. It exists only in the operator's memory. */
  public static final String MARK = "storage.sys/unreadable field";

  private static final long serialVersionUID = 1;

  private Unreadable(String text) {
    super(text, null, false, false);
  }

  /** Returns a sentence that names the object and the field, or empty if the object is whole. */
  public static Optional<String> why(HasMetadata object) {
    return Optional.ofNullable(object.getMetadata().getAnnotations())
        .map(annotations -> annotations.get(MARK))
        .map(why ->
            "%s %s cannot be read: %s. Correct that field"
                .formatted(object.getKind(), object.getMetadata().getName(), why));
  }

  /** Returns the object if it is whole. */
  public static <T extends HasMetadata> T refuse(T object) {
    why(object)
        .ifPresent(text -> {
          throw new Unreadable(text);
        });
    return object;
  }
}
