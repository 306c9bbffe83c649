package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;

/** When the operator replaces members without a request. */
public record HealingSpec(
    @JsonPropertyDescription(
            "Seconds for which a member's Kubernetes node must be unavailable before the member is"
                + " replaced, 1 to 604800. A node must be ready for as long before a healthy voter"
                + " moves to it")
        @Default("600")
        @ValidationRule(
            value = "self >= 1 && self <= 604800",
            messageExpression = "'afterSeconds %d is outside 1..604800'.format([self])")
        int afterSeconds) {

  /** Healing is off. */
  public static final HealingSpec NONE = new HealingSpec();

  /** The value of an absent field. */
  public HealingSpec() {
    this(0);
  }

  /** Whether the field is present. */
  public boolean asked() {
    return afterSeconds > 0;
  }
}
