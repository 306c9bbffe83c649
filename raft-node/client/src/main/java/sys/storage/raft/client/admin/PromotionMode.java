package sys.storage.raft.client.admin;

import com.fasterxml.jackson.annotation.JsonProperty;

/** When a standby that is being promoted may take over without a hand-over from its primary. */
public enum PromotionMode {
  /** Only if the primary does not answer. */
  @JsonProperty("automatic")
  AUTOMATIC,

  /** Only once a person has confirmed it. This is the default. */
  @JsonProperty("planned")
  PLANNED,

  /** Also if the primary answers, but does not hand over. */
  @JsonProperty("forced")
  FORCED
}
