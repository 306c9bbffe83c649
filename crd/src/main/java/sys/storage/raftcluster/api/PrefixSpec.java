package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A user's access to the keys below a prefix, and the quota of that prefix. */
public record PrefixSpec(
    @JsonPropertyDescription(
            "The beginning of the keys. End it with a slash, or orders would include orders-test")
        @Required
        @Size(min = 1, max = 512)
        String prefix,
    @JsonPropertyDescription("What the user may do") @Default("readwrite") Access access,
    @JsonPropertyDescription("Limits what the prefix holds, whoever writes it")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = QuotaSpec.class)
        QuotaSpec quota) {

  /** The permissions, as etcdctl names them. */
  public enum Access {
    @JsonProperty("read")
    READ,
    @JsonProperty("write")
    WRITE,
    @JsonProperty("readwrite")
    READ_WRITE
  }

  public PrefixSpec {
    prefix = prefix == null ? "" : prefix;
    access = access == null ? Access.READ_WRITE : access;
    quota = quota == null ? new QuotaSpec() : quota;
  }
}
