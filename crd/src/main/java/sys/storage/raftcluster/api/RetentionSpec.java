package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;

/** For how long scheduled backups are kept. */
public record RetentionSpec(
    @JsonPropertyDescription(
            "Number of most recent backups to keep, 0 to 10000. The value 0 disables retention by"
                + " count")
        @Default("0")
        @ValidationRule(
            value = "self >= 0 && self <= 10000",
            messageExpression = "'keepLast %d is outside 0..10000'.format([self])")
        int keepLast,
    @JsonPropertyDescription(
            "Number of days to keep each backup, 0 to 36500. The value 0 disables retention by age")
        @Default("0")
        @ValidationRule(
            value = "self >= 0 && self <= 36500",
            messageExpression = "'keepDays %d is outside 0..36500'.format([self])")
        int keepDays) {

  /** All are kept. */
  public static final RetentionSpec FOR_EVER = new RetentionSpec(0, 0);
}
