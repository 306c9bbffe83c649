package sys.storage.raft.engine.state.read;

/**
 * A hash of the state at a log index.
 *
 * @param hash covers the keys, values and revisions, among other replicated data
 * @param appliedIndex the index of the last entry that the hash reflects
 */
public record StateHash(long hash, long appliedIndex) {

  /**
   * Returns the hash in hexadecimal, because some JSON parsers cannot represent 64-bit integers.
   */
  public String text() {
    return Long.toHexString(hash);
  }
}
