package sys.storage.harness.testbed.check;

import java.util.List;

/**
 * The result of a check.
 *
 * @param check what was checked, in a few words
 * @param finding a one-sentence summary with the numbers
 * @param violations the violations, in the order in which they were found; empty if the check
 *     passed
 */
public record Verdict(String check, String finding, List<String> violations) {

  public Verdict {
    violations = List.copyOf(violations);
  }

  public boolean passed() {
    return violations.isEmpty();
  }
}
