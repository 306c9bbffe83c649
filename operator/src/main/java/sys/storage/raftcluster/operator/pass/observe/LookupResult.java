package sys.storage.raftcluster.operator.pass.observe;

import java.util.Optional;

/** The result of a lookup: either the value, or the reason why it is unavailable. */
public sealed interface LookupResult<T> {

  record Value<T>(T value) implements LookupResult<T> {}

  /**
   * The value is unavailable.
   *
   * @param why a clause that a person can act on; never empty
   */
  record Unreachable<T>(String why) implements LookupResult<T> {
    public Unreachable {
      if (why.isBlank()) {
        throw new IllegalArgumentException("an unreachable value needs a reason");
      }
    }
  }

  default Optional<T> asOptional() {
    return switch (this) {
      case Value<T>(T value) -> Optional.of(value);
      case Unreachable<T> _ -> Optional.empty();
    };
  }
}
