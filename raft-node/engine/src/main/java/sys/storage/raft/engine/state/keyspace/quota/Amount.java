package sys.storage.raft.engine.state.keyspace.quota;

/**
 * A number of keys, and the lengths of those keys and their values. Allocated memory would not do,
 * because it differs between members.
 */
public record Amount(long keys, long bytes) {
  public static final Amount ZERO = new Amount(0, 0);

  /** Returns the growth when one key changes its size. An absent key has the size 0. */
  public static Amount ofChange(int bytesBefore, int bytesAfter) {
    return new Amount(
        (long) Integer.signum(bytesAfter) - Integer.signum(bytesBefore),
        (long) bytesAfter - bytesBefore);
  }

  public Amount plus(Amount other) {
    return new Amount(keys + other.keys, bytes + other.bytes);
  }

  public Amount minus(Amount other) {
    return new Amount(keys - other.keys, bytes - other.bytes);
  }
}
