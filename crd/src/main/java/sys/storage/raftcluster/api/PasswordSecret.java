package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** The entry of a Secret that holds a password. */
public record PasswordSecret(
    @JsonPropertyDescription("Name of a Secret in the same namespace")
        @Required
        @Size(min = 1, max = 253)
        String name,
    @JsonPropertyDescription("Key of the password in the Secret")
        @Default(PasswordSecret.DEFAULT_KEY)
        @Size(min = 1, max = 253)
        String key) {

  private static final String DEFAULT_KEY = "password";

  /** No Secret is named. */
  public static final PasswordSecret NONE = new PasswordSecret();

  public PasswordSecret {
    name = name == null ? "" : name;
    key = key == null ? DEFAULT_KEY : key;
  }

  /** The value of an absent field. */
  public PasswordSecret() {
    this("", DEFAULT_KEY);
  }
}
