package sys.storage.raftcluster.operator.pass.plan;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sys.storage.raftcluster.operator.pass.observe.Observation;

/**
 * The value of the annotation that records the latest automatic replacement.
 *
 * @param fault what the replacement is meant to cure
 * @param severity how bad the fault was before the replacement
 * @param claimUid the claim that is given up
 */
record HealingAttempt(String fault, int severity, String claimUid) {

  private static final Pattern FORM = Pattern.compile("(.+) ([0-9]{1,2}) (\\S+)");

  /** Parses the annotation's value; empty if it is malformed. */
  static Optional<HealingAttempt> parse(String text) {
    return Optional.of(FORM.matcher(text))
        .filter(Matcher::matches)
        .map(it -> new HealingAttempt(it.group(1), Integer.parseInt(it.group(2)), it.group(3)));
  }

  /** Whether the earlier attempt has given up its claim, and the same fault is no better. */
  boolean repeats(HealingAttempt earlier, Observation seen) {
    return fault.equals(earlier.fault)
        && severity >= earlier.severity
        && seen.claims().values().stream().noneMatch(claim -> claim.uid().equals(earlier.claimUid));
  }

  String text() {
    return fault + " " + severity + " " + claimUid;
  }
}
