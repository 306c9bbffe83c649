package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** How the files of a destination are encrypted. */
public record EncryptionSpec(
    @JsonPropertyDescription(
            "Name of a Secret in the same namespace whose entry key.txt holds keys from age-keygen -pq=false. The first key encrypts new files, and all keys open older ones. Keep a copy outside the Kubernetes cluster")
        @Required
        @Size(min = 1, max = 253)
        String keySecret,
    @JsonPropertyDescription(
            "Further public keys that can open new files, such as that of a key which is kept offline")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        @Size(max = 16)
        @ValidationRule(
            value = "self.all(key, key.startsWith('age1') && key.size() == 62)",
            message =
                "a recipient is a public key, as age-keygen -y prints it for a key from age-keygen -pq=false")
        List<String> recipients) {

  /** The value of an absent field. */
  public static final EncryptionSpec NONE = new EncryptionSpec();

  public EncryptionSpec {
    keySecret = keySecret == null ? "" : keySecret;
    recipients = recipients == null ? List.of() : List.copyOf(recipients);
  }

  /** The value of an absent field. */
  public EncryptionSpec() {
    this("", List.of());
  }

  /** Whether the field is present. */
  public boolean asked() {
    return !equals(NONE);
  }
}
