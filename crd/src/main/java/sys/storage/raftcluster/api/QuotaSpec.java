package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.kubernetes.api.model.Quantity;

/** The limits of a prefix. An absent limit is 0 or empty. */
public record QuotaSpec(
    @JsonPropertyDescription("The most keys") @Min(1) @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        long keys,
    @JsonPropertyDescription("The most bytes of keys and values together, such as 100Mi")
        @Pattern(
            "^[1-9][0-9]{0,14}$|^([1-9][0-9]{0,8}([.][0-9]{1,3})?|0[.][1-9][0-9]{0,2})(Ki|Mi|Gi|k|M|G)$")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String bytes) {

  public QuotaSpec {
    bytes = bytes == null ? "" : bytes;
  }

  /** The value of an absent field. */
  public QuotaSpec() {
    this(0, "");
  }

  public long maxBytes() {
    return bytes.isEmpty() ? 0 : new Quantity(bytes).getNumericalAmount().longValue();
  }
}
