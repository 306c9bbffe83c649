package sys.storage.harness.lab.robustness;

import java.util.Locale;

/**
 * The results of etcd's validation, as the Go program writes them.
 *
 * @param assumptions whether the history meets the preconditions of etcd's model
 */
record Verdict(
    Result assumptions, Result linearization, Result watch, Result serializable, Counts counts) {

  /**
   * The result of one validation.
   *
   * @param status {@code Success}, {@code Failure}, {@code Skipped}, or a kind of timeout
   */
  record Result(String status, String message) {

    boolean passed() {
      return status.equals("Success");
    }

    boolean failedWith(String start) {
      return status.equals("Failure") && message.startsWith(start);
    }

    @Override
    public String toString() {
      // After the dash, etcd's message quotes the definition of the guarantee.
      String reason = message.replaceFirst(" - .*", "");
      return status.toLowerCase(Locale.ROOT) + (reason.isEmpty() ? "" : " (" + reason + ")");
    }
  }

  /**
   * How much was validated.
   *
   * @param failed the operations that got an error or no response
   * @param readsAtRevision the answered operations that the serializable validation checks
   */
  record Counts(
      long answered,
      long failed,
      long readsAtRevision,
      long watches,
      long events,
      long persistedRequests) {

    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "%,d operations answered (%,d reads at a revision), %,d failed; %,d watches with %,d"
              + " events; %,d requests in the log",
          answered,
          readsAtRevision,
          failed,
          watches,
          events,
          persistedRequests);
    }
  }

  @Override
  public String toString() {
    return assumptions.passed()
        ? "linearizability: %s; watch: %s; serializable: %s"
            .formatted(linearization, watch, serializable)
        : "the model's assumptions: " + assumptions;
  }
}
