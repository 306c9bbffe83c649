package sys.storage.harness.testbed.check;

import java.util.Map;

/**
 * The state of the store after the last operation.
 *
 * @param revision the revision of the latest transaction that changed data
 */
public record FinalState(Map<String, Versioned> entries, long revision) {

  public FinalState {
    entries = Map.copyOf(entries);
  }

  /** A value and the revision that wrote it. */
  public record Versioned(String value, long revision) {}
}
