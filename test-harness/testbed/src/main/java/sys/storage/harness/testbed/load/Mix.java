package sys.storage.harness.testbed.load;

/**
 * The percentage of each kind of operation. The remaining operations are puts. A conditional write
 * is based on what the client's previous operation saw. If that is unknown, the client reads
 * instead.
 *
 * @param gets linearizable reads
 * @param deletes unconditional deletes
 * @param conditionalPuts puts that require the value last seen, or the key's absence
 * @param conditionalDeletes deletes that require the value last seen
 */
public record Mix(int gets, int deletes, int conditionalPuts, int conditionalDeletes) {

  public Mix {
    int sum = gets + deletes + conditionalPuts + conditionalDeletes;
    if (gets < 0 || deletes < 0 || conditionalPuts < 0 || conditionalDeletes < 0 || sum > 100) {
      throw new IllegalArgumentException(
          "shares %d, %d, %d and %d must not be negative or add up to more than 100"
              .formatted(gets, deletes, conditionalPuts, conditionalDeletes));
    }
  }

  /**
   * Returns a mix of only reads and puts.
   *
   * @param readPercent the share of linearizable reads, 0 to 100
   */
  public static Mix readsAndPuts(int readPercent) {
    return new Mix(readPercent, 0, 0, 0);
  }

  /** What a client does next. */
  enum Choice {
    GET,
    DELETE,
    PUT_IF,
    DELETE_IF,
    PUT
  }

  /**
   * Maps a random number to a kind of operation.
   *
   * @param percent 0 to 99
   */
  Choice at(int percent) {
    int bound = gets;
    if (percent < bound) {
      return Choice.GET;
    }
    bound += deletes;
    if (percent < bound) {
      return Choice.DELETE;
    }
    bound += conditionalPuts;
    if (percent < bound) {
      return Choice.PUT_IF;
    }
    return percent < bound + conditionalDeletes ? Choice.DELETE_IF : Choice.PUT;
  }
}
