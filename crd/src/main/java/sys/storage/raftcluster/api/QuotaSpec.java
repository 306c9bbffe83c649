package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import sys.storage.raft.client.settings.Sizes;

/** The limits of a prefix. An absent limit is 0 or empty. */
public record QuotaSpec(
    @JsonPropertyDescription("The most keys") @Min(1) @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        long keys,
    @JsonPropertyDescription("The most bytes of keys and values together, such as 100Mi or 500MB")
        @Pattern(Sizes.QUOTA_PATTERN)
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String bytes) {

  public QuotaSpec {
    bytes = bytes == null ? "" : bytes;
  }

  /** The value of an absent field. */
  public QuotaSpec() {
    this(0, "");
  }
}
