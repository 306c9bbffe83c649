package sys.storage.raft.client.admin;

import com.fasterxml.jackson.annotation.JsonProperty;

/** When a standby that is being promoted may take over without a hand-over from its primary. */
public enum PromotionMode {
  /** Only if the primary does not answer. */
  @JsonProperty("automatic")
  AUTOMATIC,

  /** Never. The promotion waits until the primary hands over. */
  @JsonProperty("planned")
  PLANNED,

  /** Also if the primary answers, but does not hand over. */
  @JsonProperty("forced")
  FORCED
}
