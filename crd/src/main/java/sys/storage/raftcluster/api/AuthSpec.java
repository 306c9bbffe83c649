package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** The authentication that the operator sets up. */
public record AuthSpec(
    @JsonPropertyDescription("The Secret with the password of the user root") @Required
        PasswordSecret rootPasswordSecret) {

  /** The operator leaves authentication to the user. */
  public static final AuthSpec NONE = new AuthSpec();

  public AuthSpec {
    rootPasswordSecret = rootPasswordSecret == null ? PasswordSecret.NONE : rootPasswordSecret;
  }

  /** The value of an absent field. */
  public AuthSpec() {
    this(PasswordSecret.NONE);
  }

  /** Whether the field is present. */
  public boolean asked() {
    return !rootPasswordSecret.name().isEmpty();
  }
}
